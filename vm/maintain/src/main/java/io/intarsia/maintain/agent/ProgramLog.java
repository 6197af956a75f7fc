package io.intarsia.maintain.agent;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Receives what an image's programs write to standard error. It is untrusted. */
@FunctionalInterface
public interface ProgramLog {
  ProgramLog NONE = _ -> {};

  void write(byte[] bytes);

  /** The same streams, with a copy of standard error in this log. */
  default Program.Streams copying(Program.Streams streams) {
    return new Program.Streams() {
      @Override
      public byte @Nullable [] nextInput() throws IOException {
        return streams.nextInput();
      }

      @Override
      public void output(byte[] bytes) throws IOException {
        streams.output(bytes);
      }

      @Override
      public void errors(byte[] bytes) throws IOException {
        write(bytes);
        streams.errors(bytes);
      }

      @Override
      public Program.Terminal terminal() {
        return streams.terminal();
      }
    };
  }
}
