package io.intarsia.cli.command;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The user's shell commands that run before and after each VM's backup. */
record BackupHooks(@Nullable String pre, @Nullable String post, Map<String, String> environment) {
  interface Backup {
    BackupReport run() throws InterruptedIOException;
  }

  void before(Vm vm) throws IOException {
    if (post != null) {
      Signals.needTime();
    }
    run("--pre-command", pre, vm, "");
  }

  /** Runs the post-command even after an interruption, since it may undo {@link #before}. */
  BackupReport around(Vm vm, Backup backup) throws InterruptedIOException {
    BackupReport report = new BackupReport(vm, "", null, List.of(), "aborted", List.of());
    try {
      report = backup.run();
    } finally {
      report = after(report);
    }
    return report;
  }

  private BackupReport after(BackupReport report) {
    String error = report.error();
    String outcome = error != null ? "failed" : report.result() == null ? "skipped" : "ok";
    boolean interrupted = Thread.interrupted();
    try {
      run("--post-command", post, report.vm(), outcome);
      return report;
    } catch (IOException e) {
      return report.withError((error == null ? "" : error + "; ") + e.getMessage());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run(String option, @Nullable String command, Vm vm, String outcome)
      throws IOException {
    if (command == null) {
      return;
    }
    // Standard output is reserved for the report, which may be JSON.
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", "exec /bin/sh -c \"$1\" >&2 </dev/null", "sh", command);
    shell.environment().putAll(environment);
    shell.environment().putAll(Map.of("INTARSIA_VM", vm.name(), "INTARSIA_VM_UUID", vm.uuid()));
    shell.environment().put("INTARSIA_RESULT", outcome);
    Process process = shell.redirectError(Redirect.INHERIT).start();
    try {
      if (process.waitFor() != 0) {
        throw new LibraryException(
            "the " + option + " hook exited with status " + process.exitValue());
      }
    } catch (InterruptedException e) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(option + " was interrupted");
    }
  }
}
