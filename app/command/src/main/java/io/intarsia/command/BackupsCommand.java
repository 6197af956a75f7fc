package io.intarsia.command;

import io.intarsia.command.report.BackupsReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

final class BackupsCommand extends LibraryCommand {
  private final Argument<Duration> maxAge =
      option(
          "--max-age",
          "TIME",
          Durations::parse,
          "The maximum age at which a backup counts as recent, such as 12h, 8d or 2w. Default: 36h.");
  private final Argument<String> forget =
      option(
          "--forget", "VM", "Remove this VM (name or UUID) from the list. Its backups are kept.");
  private final Argument<Double> next =
      option(
          "--next-to-boot",
          "P",
          Converters.percentage(100),
          "Print the backups to pass to 'intarsia test-boot' next. The list covers P percent of the VMs. Those that"
              + " have gone longest without a test come first. VMs that failed their last test are always included.");

  BackupsCommand(Intarsia program) {
    super(
        program,
        "backups",
        "List the backup status of each VM.",
        "Shows each VM's last good backup, last error and warnings. A backup that has been removed or is damaged does"
            + " not count as good. The exit status is 1 if a VM's latest backup or boot test failed, if a VM lacks a"
            + " recent good backup, or if there are no backups at all.");
    examples("intarsia backups", "intarsia backups --max-age 8d", "intarsia backups --forget test");
  }

  @Override
  protected void check() {
    refuseIf(!forget.isAbsent() && !maxAge.isAbsent(), "--max-age cannot be used with --forget");
    refuseIf(
        !next.isAbsent() && (!forget.isAbsent() || !maxAge.isAbsent() || program.json()),
        "--next-to-boot cannot be used with --forget, --max-age or --json");
  }

  @Override
  protected int run(Library library) throws IOException {
    if (!next.isAbsent()) {
      return printNext(library.backups().list());
    }
    return forget.isAbsent() ? list(library.backups().list()) : forget(library, forget.get());
  }

  /** Failed VMs come on top of the share, so that they do not hold up the rotation. */
  private int printNext(List<BackupStatus> all) throws IOException {
    List<BackupStatus> vms = new ArrayList<>(all);
    vms.removeIf(vm -> vm.lastGood() == null);
    vms.sort(
        Comparator.comparing(vm -> {
          BackupCheck boot = vm.check(BackupCheck.Kind.BOOTED);
          return boot == null ? Instant.MIN : boot.time();
        }));
    long share = (long) Math.ceil(vms.size() * next.get() / 100);
    try (TextOutput text = text()) {
      for (BackupStatus vm : vms) {
        BackupStatus.GoodBackup good = vm.lastGood();
        if (good != null && (vm.bootFailed() || share-- > 0)) {
          text.line(MessageLine.of(good.image()) + "@" + good.version());
        }
      }
    }
    return ExitStatus.DONE;
  }

  private int list(List<BackupStatus> vms) throws IOException {
    Duration limit = maxAge.orElse(BackupStatus.USUAL_MAX_AGE);
    BackupsReport report = new BackupsReport(vms, limit);
    printResult(report::json, report::text);
    if (vms.isEmpty()) {
      program.note("no VM has been backed up to this store; run 'intarsia backup --all'");
      return ExitStatus.FAILED;
    }
    long bad = vms.stream().filter(vm -> vm.state(limit) != BackupStatus.State.GOOD).count();
    if (bad > 0) {
      program.note("VMs with backup problems: " + bad + " of " + vms.size());
    }
    return bad > 0 ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private int forget(Library library, String vm) throws IOException {
    library.backups().forget(vm);
    printResult(
        json -> json.object().put("vm", vm).endObject(),
        text -> text.line("forgot " + MessageLine.of(vm) + "; its backups are kept"));
    return ExitStatus.DONE;
  }
}
