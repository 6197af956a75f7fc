package io.intarsia.command.report;

import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.mirror.MirrorStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The backup list as text and as JSON.
 *
 * @param runs the latest run of each nightly job
 * @param maxAge how long a run counts as recent
 * @param states gives the state of each VM
 */
public record BackupsReport(
    List<BackupStatus> vms,
    List<NightlyRun> runs,
    List<MirrorStatus> mirrors,
    Duration maxAge,
    Function<BackupStatus, BackupStatus.State> states) {

  /**
   * A failure lasts until its job succeeds, whatever other jobs do. That of a host that has been
   * retired stops counting after {@link #maxAge}. The gaps of an incomplete run are those of its
   * VMs.
   */
  public List<NightlyRun> failedRuns() {
    return runs.stream().filter(run -> run.state().isFailure() && isActive(run)).toList();
  }

  private boolean isActive(NightlyRun run) {
    return isRecent(run)
        || (run.isCurrent(runs)
            && runs.stream().anyMatch(other -> other.host().equals(run.host()) && isRecent(other)));
  }

  private boolean isRecent(NightlyRun run) {
    return Duration.between(run.updated(), now()).abs().compareTo(maxAge) <= 0
        || (run.next() != null
            && run.isCurrent(runs)
            && run.updated().isBefore(now())
            && run.next().isAfter(now()));
  }

  private Instant now() {
    return vms.isEmpty() ? Instant.now() : DueTimes.now(vms.getFirst());
  }

  public void text(TextOutput text) throws IOException {
    if (!vms.isEmpty()) {
      table(text);
    }
    for (MirrorStatus mirror : mirrors) {
      text.line(MirrorsReport.line(mirror, now()));
    }
    for (NightlyRun run : runs) {
      if (isActive(run) || (run.isCurrent(runs) && vms.stream().anyMatch(run::isOnHostOf))) {
        text.line(NightlyRunReport.headline(run));
      }
    }
  }

  private void table(TextOutput text) throws IOException {
    new Columns<BackupStatus>()
        .left("VM", vm -> MessageLine.of(vm.vm()))
        .left("HOST", vm -> MessageLine.of(vm.host()))
        .left("STATE", vm -> BackupCheck.text(states.apply(vm)))
        .left("LAST GOOD", vm -> lastGood(vm.lastGood()))
        .left("TIME (UTC)", vm -> vm.lastGood() == null ? "-" : Times.text(vm.lastGood().time()))
        .left(
            "CONSISTENCY", vm -> MessageLine.of(Objects.requireNonNullElse(vm.consistency(), "-")))
        .left("VERIFIED", this::verified)
        .left("BOOTED", vm -> check(vm, Kind.BOOTED))
        .left("OFF-SITE", BackupsReport::offsite)
        .left(
            "KEEP",
            vm -> MessageLine.of(Objects.requireNonNullElse(NightlyRun.retention(runs, vm), "-")))
        .left("LAST ERROR", vm -> lastError(vm.lastError()))
        .print(text, vms);
    for (BackupStatus vm : vms) {
      BackupCheck boot = vm.check(Kind.BOOTED);
      if (boot != null && boot.outcome() != BackupCheck.Outcome.PASSED) {
        String version = vm.image() + "@" + boot.version();
        text.line(MessageLine.of("boot test of " + version + ": " + boot.detail()));
      }
      BackupCheck offsiteCheck = vm.offsiteVerified();
      if (offsiteCheck != null && offsiteCheck.outcome() != BackupCheck.Outcome.PASSED) {
        text.line(
            MessageLine.of("off-site verification of " + vm.vm() + ": " + offsiteCheck.detail()));
      }
      for (String warning : vm.warnings()) {
        text.line(MessageLine.of("warning: " + vm.vm() + ": " + warning));
      }
    }
  }

  private String verified(BackupStatus vm) {
    NightlyRun run = NightlyRun.of(runs, vm);
    return vm.check(Kind.VERIFIED) == null && run != null && run.hasVerifiedSample()
        ? MessageLine.of(run.setting("verify") + " of store")
        : check(vm, Kind.VERIFIED);
  }

  private static String offsite(BackupStatus vm) {
    String copy = check(vm, Kind.OFFSITE);
    return vm.offsiteVerified() == null
        ? copy
        : copy + ", verify " + check(vm, Kind.OFFSITE_VERIFIED);
  }

  private static String check(BackupStatus vm, Kind kind) {
    BackupCheck check = vm.check(kind);
    if (check == null) {
      return "-";
    }
    return kind == Kind.OFFSITE
        ? MirrorsReport.age(check.time(), DueTimes.now(vm), " old")
        : BackupCheck.text(check.outcome())
            + " "
            + MirrorsReport.age(check.time(), DueTimes.now(vm), " ago");
  }

  private static String lastGood(@Nullable GoodBackup good) {
    return good == null ? "-" : MessageLine.of(good.image()) + "@" + good.version();
  }

  private static String lastError(@Nullable BackupError error) {
    return error == null ? "-" : Times.withZone(error.time()) + " " + MessageLine.of(error.text());
  }

  public List<Record> json() {
    return vms.stream()
        .<Record>map(vm -> BackupsJson.of(vm, states.apply(vm), runs, mirrors))
        .toList();
  }
}
