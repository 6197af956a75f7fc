package io.intarsia.nightly.process;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.take.Vm;
import io.intarsia.nightly.process.SupervisedProcess.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The user's shell commands that run before and after each VM's backup.
 *
 * @param pre empty for none, like {@code post}
 * @param timeout the longest time without progress
 * @param lines receives what the commands print
 */
public record BackupHooks(
    String pre,
    String post,
    Duration timeout,
    Map<String, String> environment,
    Consumer<String> lines) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

  public void before(Vm vm) throws IOException {
    run("the pre-command", Kind.HOOK, pre, vm, "");
  }

  /** Runs the post-command even after an interruption, since it may undo {@link #before}. */
  public void after(Vm vm, BackupOutcome.Kind outcome) throws IOException {
    String result =
        switch (outcome) {
          case BACKED_UP -> "ok";
          case SKIPPED, GONE -> "skipped";
          case FAILED -> "failed";
        };
    run("the post-command", Kind.CLEANUP, post, vm, result);
  }

  private void run(String name, Kind kind, String command, Vm vm, String result)
      throws IOException {
    if (!command.isEmpty()) {
      Map<String, String> variables = new HashMap<>(environment);
      variables.put("INTARSIA_VM", vm.name());
      variables.put("INTARSIA_VM_UUID", vm.uuid());
      variables.put("INTARSIA_RESULT", result);
      new SupervisedProcess(name, kind, timeout).runShell(command, variables, lines);
    }
  }
}
