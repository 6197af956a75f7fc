package io.intarsia.bytes.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A list of names, such as images, that may be too long for one line. */
public record NameList(List<Item> items) {
  /** The width of a list that had to be shortened. */
  public static final int SHORT_CHARS = 60;

  private static final int MESSAGE_CHARS = 2 * SHORT_CHARS;

  /**
   * A part of the list that is never split.
   *
   * @param separator precedes the text, except at the start of a line
   * @param count the number of things that the text stands for, such as 5 for {@code 5-9}
   */
  public record Item(String separator, String text, int count) {}

  public NameList {
    items = List.copyOf(items);
  }

  public static NameList of(Collection<String> names, String separator) {
    return new NameList(names.stream().map(name -> new Item(separator, name, 1)).toList());
  }

  /** The whole list if it fits, or else its start and "and N more". The first item always stays. */
  public String within(int widthChars) {
    String whole = toString();
    if (whole.length() <= widthChars) {
      return whole;
    }
    long remaining = items.stream().mapToLong(Item::count).sum();
    StringBuilder start = new StringBuilder();
    for (Item item : items) {
      String next = start.isEmpty() ? item.text : item.separator + item.text;
      int length = start.length() + next.length() + more(remaining - item.count).length();
      if (!start.isEmpty() && length > widthChars) {
        break;
      }
      start.append(next);
      remaining -= item.count;
    }
    String shortened = start + more(remaining);
    return shortened.length() < whole.length() ? shortened : whole;
  }

  private static String more(long count) {
    return " and " + count + " more";
  }

  /** Whether {@link #inMessage} names every item. */
  public boolean fitsInMessage() {
    return toString().length() <= MESSAGE_CHARS || within(SHORT_CHARS).equals(toString());
  }

  /**
   * The list for an error or a warning that has no complete form in JSON.
   *
   * @param rest tells the user where to find the other names
   */
  public String inMessage(String rest) {
    return fitsInMessage() ? toString() : within(SHORT_CHARS) + " (" + rest + ")";
  }

  /** The whole list on as many lines as it needs, and at least one. */
  public List<String> wrapped(int widthChars) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (Item item : items) {
      String punctuation = item.separator.strip();
      int length = line.length() + item.separator.length() + item.text.length();
      if (!line.isEmpty() && length + punctuation.length() > widthChars) {
        lines.add(line + punctuation);
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : item.separator).append(item.text);
    }
    lines.add(line.toString());
    return lines;
  }

  /** The whole list. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    items.forEach(item -> text.append(text.isEmpty() ? "" : item.separator).append(item.text));
    return text.toString();
  }
}
