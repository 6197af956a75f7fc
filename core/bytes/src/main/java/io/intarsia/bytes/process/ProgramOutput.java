package io.intarsia.bytes.process;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;

/**
 * Reads the output of a child process, in bounded memory. A process that exceeds the limit is
 * killed, since it would otherwise wait forever on a full pipe.
 */
public final class ProgramOutput {
  /** Of a whole output, or of one line if it is read by lines. */
  static final int MAX_BYTES = 16 << 20;

  private ProgramOutput() {}

  /** The program has printed more than the limit. */
  public static final class TooLongException extends IOException {
    TooLongException(int maxBytes) {
      super("a child process printed more than " + maxBytes + " bytes, and was stopped");
    }
  }

  /** Lets the program write to this process's standard output and standard error. */
  public static ProcessBuilder inherited(ProcessBuilder builder) {
    return builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
  }

  /** All of standard output. */
  public static byte[] bytes(Process process, int maxBytes) throws IOException {
    return read(process, process.getInputStream(), maxBytes);
  }

  /** All of standard output. */
  public static String text(Process process) throws IOException {
    return new String(bytes(process, MAX_BYTES), StandardCharsets.UTF_8);
  }

  /** All of standard error. */
  public static String errors(Process process) throws IOException {
    return new String(read(process, process.getErrorStream(), MAX_BYTES), StandardCharsets.UTF_8);
  }

  /** Standard output, with any number of lines. */
  public static BufferedReader lines(Process process) {
    return lines(process, process.getInputStream());
  }

  /** Standard error, with any number of lines. */
  public static BufferedReader errorLines(Process process) {
    return lines(process, process.getErrorStream());
  }

  private static byte[] read(Process process, InputStream in, int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw stop(process, maxBytes);
    }
    return bytes;
  }

  private static BufferedReader lines(Process process, InputStream output) {
    InputStream bounded =
        new FilterInputStream(output) {
          private int lineBytes;

          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            for (int i = 0; i < count; i++) {
              lineBytes = bytes[offset + i] == '\n' ? 0 : lineBytes + 1;
            }
            if (lineBytes > MAX_BYTES) {
              throw stop(process, MAX_BYTES);
            }
            return count;
          }
        };
    return new BufferedReader(new InputStreamReader(bounded, StandardCharsets.UTF_8));
  }

  private static TooLongException stop(Process process, int maxBytes) {
    Programs.kill(process);
    return new TooLongException(maxBytes);
  }
}
