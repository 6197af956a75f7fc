package io.intarsia.maintain.bind;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.maintain.agent.Program;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Masks a program's output. A secret may arrive in pieces, so an incomplete line is held back until
 * {@link #close}, except on a terminal, which must show prompts and what is typed.
 */
public final class MaskedStreams implements Program.Streams, Closeable {
  private final Program.Streams streams;
  private final Filter output;
  private final Filter errors;

  public MaskedStreams(Program.Streams streams, Mask ofOutput, Mask ofErrors) {
    boolean isTerminal = streams.terminal().streams() > 0;
    this.streams = streams;
    this.output = new Filter(ofOutput, !isTerminal, streams::output);
    this.errors = new Filter(ofErrors, !isTerminal, streams::errors);
  }

  private static final class Filter {
    private final Mask mask;
    private final int maxHeldBytes;
    private final IoConsumer<byte[]> next;

    /** The end of what has been passed on, in which a secret may begin, and then what is held. */
    private byte[] recent = new byte[0];

    private int passed;

    Filter(Mask mask, boolean holdsBack, IoConsumer<byte[]> next) {
      this.mask = mask;
      this.maxHeldBytes = holdsBack && !mask.isEmpty() ? Mask.MAX_BYTES : 0;
      this.next = next;
    }

    void write(byte[] bytes) throws IOException {
      recent = Arrays.copyOf(recent, recent.length + bytes.length);
      System.arraycopy(bytes, 0, recent, recent.length - bytes.length, bytes.length);
      int end = recent.length;
      while (end > passed && recent.length - end < maxHeldBytes && recent[end - 1] != '\n') {
        end--;
      }
      passUpTo(end);
    }

    void passUpTo(int end) throws IOException {
      byte[] masked = Arrays.copyOfRange(mask.apply(recent, 0, recent.length), passed, end);
      passed = Math.min(end, Mask.MAX_BYTES);
      recent = Arrays.copyOfRange(recent, end - passed, recent.length);
      if (masked.length > 0) {
        next.accept(masked);
      }
    }
  }

  @Override
  public byte @Nullable [] nextInput() throws IOException {
    return streams.nextInput();
  }

  @Override
  public void output(byte[] bytes) throws IOException {
    output.write(bytes);
  }

  @Override
  public void errors(byte[] bytes) throws IOException {
    errors.write(bytes);
  }

  @Override
  public Program.Terminal terminal() {
    return streams.terminal();
  }

  @Override
  public void close() throws IOException {
    output.passUpTo(output.recent.length);
    errors.passUpTo(errors.recent.length);
  }
}
