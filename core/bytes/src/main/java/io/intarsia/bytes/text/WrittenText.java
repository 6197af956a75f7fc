package io.intarsia.bytes.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Decodes user-written text: UTF-8, with or without a byte order mark and carriage returns. */
public final class WrittenText {
  private static final Pattern BYTE_ORDER_MARK = Pattern.compile("(?md)^\uFEFF");

  private WrittenText() {}

  /** Reads a text file of up to 1 MiB; errors name the file. */
  public static String read(Path file) throws IOException {
    return read(file, 1);
  }

  /** Reads a text file of up to the given size; errors name the file. */
  public static String read(Path file, int maxMebibytes) throws IOException {
    return read(file, maxMebibytes, CodingErrorAction.REPORT);
  }

  /**
   * Like {@link #read(Path)}, but bytes that are not UTF-8 become U+FFFD. This is for the settings
   * of unattended work, which a comment must not stop.
   */
  public static String readReplacing(Path file) throws IOException {
    return read(file, 1, CodingErrorAction.REPLACE);
  }

  private static String read(Path file, int maxMebibytes, CodingErrorAction malformed)
      throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; specify a file");
    }
    int maxBytes = maxMebibytes << 20;
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(maxBytes + 1);
    }
    if (bytes.length > maxBytes) {
      throw new IOException(
          file
              + " is larger than "
              + maxMebibytes
              + " MiB; check that you specified the right file");
    }
    try {
      return decode(bytes, malformed);
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not UTF-8 text; save it as UTF-8", e);
    }
  }

  /** The first line that is not empty, without spaces around it; empty if there is none. */
  public static String firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst().orElse("");
  }

  /**
   * Decodes UTF-8, and normalizes line endings to {@code \n}. A byte order mark may begin any line,
   * as in a concatenated certificate chain.
   *
   * @throws CharacterCodingException if the bytes are not UTF-8, or contain a NUL
   */
  public static String of(byte[] bytes) throws CharacterCodingException {
    return decode(bytes, CodingErrorAction.REPORT);
  }

  private static String decode(byte[] bytes, CodingErrorAction malformed)
      throws CharacterCodingException {
    String text =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(malformed)
            .decode(ByteBuffer.wrap(bytes))
            .toString();
    if (text.indexOf('\0') >= 0) {
      throw new MalformedInputException(1);
    }
    return BYTE_ORDER_MARK.matcher(text).replaceAll("").replace("\r\n", "\n");
  }
}
