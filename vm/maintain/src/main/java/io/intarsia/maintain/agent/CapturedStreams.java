package io.intarsia.maintain.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;

/** The streams of a program that Intarsia runs for its own purposes. Its output is bounded. */
public final class CapturedStreams implements Program.Streams {
  private static final int MAX_OUTPUT_BYTES = 16 << 20;
  private static final int MAX_ERROR_BYTES = 64 << 20;

  private final boolean showsErrors;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final LastLines errors = new LastLines();
  private byte[] input;
  private long errorBytes;

  /** With {@code showsErrors}, the user sees the program's standard error as it is written. */
  public CapturedStreams(String input, boolean showsErrors) {
    this.input = input.getBytes(UTF_8);
    this.showsErrors = showsErrors;
  }

  /** No input, and nothing is shown. */
  public static CapturedStreams silent() {
    return new CapturedStreams("", false);
  }

  @Override
  public byte[] nextInput() {
    byte[] next = input;
    input = new byte[0];
    return next;
  }

  @Override
  public void output(byte[] bytes) throws IOException {
    requireAtMost((long) output.size() + bytes.length, MAX_OUTPUT_BYTES);
    output.writeBytes(bytes);
  }

  @Override
  public void errors(byte[] bytes) throws IOException {
    errorBytes += bytes.length;
    requireAtMost(errorBytes, MAX_ERROR_BYTES);
    errors.write(bytes, 0, bytes.length);
    if (showsErrors) { // without escape sequences, which could control the terminal
      String text =
          RawText.of(bytes).replaceAll("[\\p{Cntrl}&&[^\\t\\n\\r]]|\\xC2[\\x80-\\x9F]", " ");
      new FileOutputStream(FileDescriptor.err).write(RawText.bytes(text));
    }
  }

  private static void requireAtMost(long bytes, int maxBytes) throws LibraryException {
    if (bytes > maxBytes) {
      throw new LibraryException(
          "a program in the image printed more than %d MiB; the image was not changed"
              .formatted(maxBytes >> 20));
    }
  }

  public String outputText() {
    return output.toString(UTF_8);
  }

  public LastLines lastErrors() {
    return errors;
  }
}
