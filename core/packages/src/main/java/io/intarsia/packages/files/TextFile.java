package io.intarsia.packages.files;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Text as people and tools save it: lines end as on any system, a byte order mark may be first. */
public final class TextFile {
  private static final int MAX_BYTES = 32 << 20;
  private static final int MAX_VALUE = 1000;
  private static final int SECTOR = 512;
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private TextFile() {}

  /** Reads a whole text; throws {@link InvalidFileException} above 32 MiB. */
  public static String read(ByteSource source) throws IOException {
    return new String(bytes(source, MAX_BYTES), StandardCharsets.UTF_8);
  }

  /** Its lines, without their ends. */
  public static Stream<String> lines(ByteSource source) throws IOException {
    String text = read(source);
    return (text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text).lines();
  }

  /**
   * Throws {@link InvalidFileException} if a database was cut off, as by a crash or a full disk, or
   * has binary data. A missing final newline is accepted in a file that a script or an editor may
   * have written.
   *
   * @param versionKey the start of the line that gives an entry's version
   * @param markers the starts of lines that show that the package manager wrote the file
   */
  public static void requireComplete(ByteSource source, String versionKey, String... markers)
      throws IOException {
    long size = source.size();
    String text = read(source).replace("\r", "");
    if (text.indexOf('\0') >= 0 && !text.endsWith("\0")) {
      throw new InvalidFileException("the file is corrupt, so packages may be missing");
    }
    if (size < 2 || text.endsWith("\n\n")) {
      return;
    }
    boolean isGenerated = Stream.of(markers).anyMatch(marker -> text.contains("\n" + marker));
    String lastEntry = text.substring(Math.max(0, text.lastIndexOf("\n\n")));
    boolean isTruncated =
        text.endsWith("\n")
            ? isGenerated && !lastEntry.isBlank() && !lastEntry.contains("\n" + versionKey)
            : isGenerated || text.endsWith("\0") || size % SECTOR == 0;
    if (isTruncated) {
      throw truncated();
    }
  }

  /** The error for a database that was cut off. */
  public static InvalidFileException truncated() {
    return new InvalidFileException("the file is truncated, so packages may be missing");
  }

  /** Reads all bytes; throws {@link InvalidFileException} above {@code max}. */
  public static byte[] bytes(ByteSource source, int max) throws IOException {
    if (source.size() > max) {
      throw new InvalidFileException("the file is larger than " + max + " bytes");
    }
    return source.read(0, (int) source.size());
  }

  /** A trimmed line of up to 1000 characters, with control characters replaced by U+FFFD. */
  public static String value(String text) {
    String line = hasControls(text) ? text.strip().lines().findFirst().orElse("") : text.strip();
    return printable(line.length() > MAX_VALUE ? line.substring(0, MAX_VALUE) : line);
  }

  /** A text without control characters. */
  public static String printable(String text) {
    return hasControls(text) ? text.replaceAll("\\p{Cntrl}|[\\x{80}-\\x{9f}]", "\uFFFD") : text;
  }

  /** A loop instead of a stream, because an advisory feed has millions of short texts. */
  private static boolean hasControls(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }
}
