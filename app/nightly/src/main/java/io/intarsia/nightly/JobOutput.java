package io.intarsia.nightly;

import io.intarsia.command.terminal.MessageLine;
import java.util.function.Consumer;

/** Receives the lines of the job's standard output and standard error, from several threads. */
public record JobOutput(Consumer<String> out, Consumer<String> err) {
  void note(String text) {
    err.accept("intarsia: " + MessageLine.safe(text));
  }
}
