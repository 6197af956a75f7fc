package io.intarsia.bytes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Text that people and their editors write: in UTF-8 or UTF-16, with or without a byte order mark,
 * with the line ends of any system. The same words are the same text.
 */
public final class WrittenText {
  private static final int MAX_BYTES = 1 << 20;
  private static final char MARK = '\uFEFF';

  private WrittenText() {}

  /**
   * Reads a file.
   *
   * @throws IOException if it is no text, or longer than 1 MiB; its message names the file
   */
  public static String read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException(
          file + " is larger than 1 MiB; check that you specified the right file");
    }
    try {
      return of(bytes);
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not a text file: save it as UTF-8", e);
    }
  }

  /** The first line that is not empty, without spaces around it; empty if there is none. */
  public static String firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst().orElse("");
  }

  /**
   * The text that bytes are, with {@code \n} between its lines.
   *
   * @throws CharacterCodingException if they are none
   */
  public static String of(byte[] bytes) throws CharacterCodingException {
    String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    if (text.indexOf('\0') >= 0) {
      throw new MalformedInputException(1);
    }
    return (text.startsWith(String.valueOf(MARK)) ? text.substring(1) : text).replace("\r\n", "\n");
  }

  /**
   * The same text in UTF-8, for programs that know no other; what is no text stays as it is. Files
   * that were joined, such as a chain of certificates, lose all their marks.
   */
  public static byte[] plain(byte[] bytes) {
    try {
      return of(bytes).replace("\n" + MARK, "\n").getBytes(StandardCharsets.UTF_8);
    } catch (CharacterCodingException e) {
      return bytes;
    }
  }

  private static Charset charset(byte[] bytes) {
    int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    if (mark == MARK || isZero(bytes, 0)) {
      return StandardCharsets.UTF_16BE;
    }
    return mark == Character.reverseBytes(MARK) || isZero(bytes, 1)
        ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
  }

  /** Whether half of every second byte is zero, as of Latin letters in UTF-16. */
  private static boolean isZero(byte[] bytes, int first) {
    int zeros = 0;
    for (int at = first; at < bytes.length; at += 2) {
      zeros += bytes[at] == 0 ? 1 : 0;
    }
    return bytes.length > 0 && bytes.length % 2 == 0 && zeros * 4 >= bytes.length;
  }
}
