package io.intarsia.command;

import io.intarsia.command.report.BackupsReport;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code intarsia backups}. */
final class BackupsCommand extends LibraryCommand {
  private final Word<Duration> maxAge =
      option(
          "--max-age",
          "TIME",
          Durations::parse,
          "How old the last good backup may be, such as 12h, 8d or 2w; else 36h.");
  private final Word<String> forget =
      option(
          "--forget",
          "VM",
          "Take a VM that is gone off the list, by its name or UUID. Its backups stay.");

  BackupsCommand(Intarsia program) {
    super(
        program,
        "backups",
        "Lists each VM with its last good backup and its last error.",
        "The status is 1 if the latest try of any VM failed, or its last good backup is missing or"
            + " too old. A removed or damaged version is not good.");
    examples("intarsia backups", "intarsia backups --max-age 8d", "intarsia backups --forget test");
  }

  @Override
  protected void check() {
    if (!forget.isAbsent() && !maxAge.isAbsent()) {
      throw program.wrongUsage("--max-age goes with the list: leave it out beside --forget");
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    return forget.isAbsent() ? list(library.backups().list()) : forget(library, forget.get());
  }

  private int list(List<BackupStatus> vms) throws IOException {
    Instant oldest = Instant.now().minus(maxAge.orElse(BackupStatus.USUAL_MAX_AGE));
    BackupsReport report = new BackupsReport(vms, oldest);
    if (program.json()) {
      try (JsonOutput json = json()) {
        report.json(json);
      }
    } else if (vms.isEmpty()) {
      program.note("no VM has been backed up yet; 'intarsia backup --all' does that");
    } else {
      try (TextOutput text = text()) {
        report.text(text);
      }
    }
    long bad = vms.stream().filter(vm -> vm.state(oldest) != BackupStatus.State.GOOD).count();
    if (bad > 0) {
      program.note("VMs whose backup needs attention: " + bad + " of " + vms.size());
    }
    return bad > 0 ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private int forget(Library library, String vm) throws IOException {
    library.backups().forget(vm);
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("vm", vm).endObject();
      }
    } else {
      try (TextOutput text = text()) {
        text.line("forgot " + MessageLine.of(vm) + "; its backups stay");
      }
    }
    return ExitStatus.DONE;
  }
}
