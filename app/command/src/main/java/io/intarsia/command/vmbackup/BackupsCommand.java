package io.intarsia.command.vmbackup;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.command.report.BackupsReport;
import io.intarsia.command.report.NightlyRunReport;
import io.intarsia.command.report.NightlyRunReport.NightlyRunJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BootRotation;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.mirror.MirrorStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

public final class BackupsCommand extends LibraryCommand {
  private final Argument<Duration> maxAge =
      option(
          "--max-age",
          "TIME",
          Durations::parse,
          "The maximum age at which a backup counts as recent, such as 12h, 8d or 2w. Default: the"
              + " nightly job's max-age, or else 36h and any pause in its schedule.");
  private final Argument<String> forget =
      option(
          "--forget",
          "VM",
          "Retire this VM (name or UUID): remove it from the list and keep its backups. To retire a"
              + " nightly job, specify its host and settings file as HOST:FILE.");
  private final Argument<Double> next =
      option(
          "--next-to-boot",
          "P",
          Converters.percentage(100),
          "Print the backups to pass to 'intarsia test-boot' next. The list covers P percent of the"
              + " VMs. Those that have gone longest without a test come first. VMs that failed"
              + " their last test are always included.");
  private final Argument<Boolean> runs =
      flag("--runs", "List the recent runs of the nightly job on each host.");
  private final Argument<String> run =
      option(
          "--run",
          "ID",
          "Show a run of the nightly job with its settings, and the result and log of each step. ID"
              + " can be 'latest'.");

  public BackupsCommand(Intarsia program) {
    super(
        program,
        "List the backup status of each VM.",
        "Shows each VM's last good backup, retention policy, last error and warnings, the state of"
            + " the store's mirrors, and the last and next run of each nightly job. A backup that"
            + " has been removed or is damaged does not count as good. The exit status is 1 if a"
            + " VM's latest backup or boot test failed, if a VM lacks a recent good backup, if the"
            + " latest run of a nightly job failed or was killed, or if there are no backups at"
            + " all. Otherwise it is 5 if a VM's last good backup is incomplete.",
        "If you have no store of your own, the command uses the nightly job's store and key file.");
    examples(
        "intarsia backups",
        "intarsia backups --max-age 8d",
        "intarsia backups --run latest",
        "intarsia backups --forget test");
  }

  @Override
  protected void check() {
    refuseIf(!forget.isAbsent() && !maxAge.isAbsent(), "--max-age cannot be used with --forget");
    refuseIf(
        !next.isAbsent() && (!forget.isAbsent() || !maxAge.isAbsent() || program.json()),
        "--next-to-boot cannot be used with --forget, --max-age or --json");
    refuseIf(runs.get() && !run.isAbsent(), "--runs cannot be used with --run");
    refuseIf(
        (runs.get() || !run.isAbsent())
            && (!forget.isAbsent() || !maxAge.isAbsent() || !next.isAbsent()),
        "--runs and --run cannot be used with --forget, --max-age or --next-to-boot");
    program.stores().defaultToNightlyJob();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (!next.isAbsent()) {
      return printNext(library.backups().list());
    }
    if (runs.get() || !run.isAbsent()) {
      return printRuns(library.backups());
    }
    return forget.isAbsent() ? list(library) : forget(library, forget.get());
  }

  private int printNext(List<BackupStatus> vms) throws IOException {
    try (TextOutput text = text()) {
      for (String version : BootRotation.next(vms, next.get())) {
        text.line(MessageLine.of(version));
      }
    }
    return ExitStatus.DONE;
  }

  private int printRuns(BackupRecords backups) throws IOException {
    List<NightlyRun> latest = withLocalFailures(backups.latestRuns());
    List<NightlyRun> all = new ArrayList<>();
    for (String host : latest.stream().map(NightlyRun::host).distinct().toList()) {
      backups.runsOn(host).forEach(each -> all.add(each.checkedOnThisHost()));
    }
    List<String> stored = all.stream().map(NightlyRun::id).toList();
    all.addAll(0, latest.stream().filter(each -> !stored.contains(each.id())).toList());
    if (runs.get()) {
      printList(all, NightlyRunJson::of, text -> NightlyRunReport.list(text, all));
      return ExitStatus.DONE;
    }
    Optional<NightlyRun> newest = latest.stream().max(Comparator.comparing(NightlyRun::started));
    String id = run.get().equals("latest") ? newest.map(NightlyRun::id).orElse("") : run.get();
    NightlyRun found =
        all.stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new NoSuchVersionException(
                    "there is no run '%s' of the nightly job; 'intarsia backups --runs' lists them"
                        .formatted(run.get())));
    printResult(() -> NightlyRunJson.of(found), text -> NightlyRunReport.text(text, found));
    return ExitStatus.DONE;
  }

  private int list(LibraryServices library) throws IOException {
    BackupRecords backups = library.backups();
    Duration limit = maxAge.orElse(BackupStatus.USUAL_MAX_AGE);
    List<BackupStatus> vms = new ArrayList<>(backups.list());
    List<NightlyRun> latest = latestRuns(backups);
    latest.forEach(each -> vms.replaceAll(each::applyTo));
    Function<BackupStatus, BackupStatus.State> states =
        maxAge.isAbsent() ? new DueTimes(latest, backups::runsOn)::state : vm -> vm.state(limit);
    BackupsReport report =
        new BackupsReport(vms, withLocalFailures(latest), mirrors(backups), limit, states);
    MirrorBaseGuard.warn(library, program);
    vms.forEach(vm -> program.gaps().addAll(vm.gaps()));
    printResult(report::json, report::text);
    long unhealthy =
        vms.stream()
            .map(states)
            .filter(
                state -> state != BackupStatus.State.GOOD && state != BackupStatus.State.INCOMPLETE)
            .count();
    if (vms.isEmpty()) {
      program.note(
          hasBackups(library)
              ? "this store holds VM backups, which 'intarsia list' shows, but not their status;"
                  + " for pushed backups, run this command on the host that sent them"
              : "no VM has been backed up to this store; run 'intarsia backup --all'");
    } else if (unhealthy > 0) {
      program.note("VMs with backup problems: " + unhealthy + " of " + vms.size());
    }
    List<NightlyRun> failed = report.failedRuns();
    for (NightlyRun each : failed) {
      program.note(
          "the nightly job on %s failed; see 'intarsia backups --run %s'"
              .formatted(each.where(), each.id()));
    }
    return vms.isEmpty() || unhealthy > 0 || !failed.isEmpty()
        ? ExitStatus.FAILED
        : ExitStatus.DONE;
  }

  /**
   * Also checks the runs locally, because a server cannot tell at once that a job on this host was
   * killed.
   */
  private List<NightlyRun> latestRuns(BackupRecords backups) {
    try {
      return backups.latestRuns().stream().map(NightlyRun::checkedOnThisHost).toList();
    } catch (IOException e) {
      program.hint("cannot read the runs of the nightly job: " + e.getMessage());
      return List.of();
    }
  }

  /** A run that could not reach the store is known only to its host. */
  private List<NightlyRun> withLocalFailures(List<NightlyRun> latest) {
    if (program.isRunByServer() || program.stores().mirror() != null) {
      return latest;
    }
    return latest.stream()
        .map(each -> RememberedRuns.latest(program.streams().environment(), each))
        .distinct()
        .toList();
  }

  /** Examines only the first images, because each may cost a request. */
  private static boolean hasBackups(LibraryServices library) throws IOException {
    for (ImageSummary image : library.list().stream().limit(100).toList()) {
      if (library.versions(image.name()).stream()
          .anyMatch(version -> BackupDescription.isBackup(version.message()))) {
        return true;
      }
    }
    return false;
  }

  private List<MirrorStatus> mirrors(BackupRecords backups) {
    try {
      return backups.mirrors();
    } catch (IOException e) {
      program.hint("cannot read the state of the mirrors: " + e.getMessage());
      return List.of();
    }
  }

  private int forget(LibraryServices library, String vm) throws IOException {
    boolean isJob = vm.contains(":/"); // libvirt allows no slash in a VM's name
    library.backups().forget(vm);
    if (isJob) {
      program.hint(
          "other jobs may now remove what this one kept; check with 'intarsia nightly --dry-run'");
    }
    printResult(
        () -> new BackupsForgetJson(vm),
        text -> text.line("forgot " + MessageLine.of(vm) + "; its backups are kept"));
    return ExitStatus.DONE;
  }

  /// @param vm the name, UUID or job that was given
  private record BackupsForgetJson(String vm) {}
}
