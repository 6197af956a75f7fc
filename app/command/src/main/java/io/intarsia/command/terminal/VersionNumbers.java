package io.intarsia.command.terminal;

import io.intarsia.bytes.text.NameList;
import io.intarsia.bytes.text.NameList.Item;
import io.intarsia.library.reference.ImageReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats version numbers compactly: {@code 2,3,5-9}. */
public final class VersionNumbers {
  private VersionNumbers() {}

  /**
   * @param ascending may contain duplicates
   */
  public static NameList of(List<Integer> ascending) {
    return new NameList(ranges("", ascending));
  }

  /** Groups versions by image, as in {@code db@1 web@2,3}. Those of an image must be ascending. */
  public static NameList byImage(Collection<ImageReference> references) {
    Map<String, List<Integer>> versions = new TreeMap<>();
    for (ImageReference each : references) {
      versions.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each.version());
    }
    return byImage(versions);
  }

  public static NameList byImage(Map<String, List<Integer>> versions) {
    List<Item> items = new ArrayList<>();
    versions.forEach((image, ascending) -> items.addAll(ranges(image + "@", ascending)));
    return new NameList(items);
  }

  private static List<Item> ranges(String prefix, List<Integer> ascending) {
    List<Item> ranges = new ArrayList<>();
    int at = 0;
    while (at < ascending.size()) {
      int first = ascending.get(at);
      int last = first;
      while (at < ascending.size() && ascending.get(at) <= last + 1) {
        last = ascending.get(at++);
      }
      String text = first + (last == first ? "" : (last == first + 1 ? "," : "-") + last);
      int count = last - first + 1;
      ranges.add(
          ranges.isEmpty() ? new Item(" ", prefix + text, count) : new Item(",", text, count));
    }
    return ranges;
  }
}
