package io.intarsia.nightly;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.nightly.worker.TaskProgress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the lines of the job's standard output and standard error, from several threads. */
public record JobOutput(Consumer<String> out, Consumer<String> err, Listener progress) {
  /** Follows the progress of the steps. */
  @FunctionalInterface
  public interface Listener {
    /**
     * @param vm null unless the step backs up a VM
     */
    void accept(@Nullable String vm, TaskProgress progress);
  }

  void note(String text) {
    err.accept("intarsia: " + MessageLine.safe(text));
  }
}
