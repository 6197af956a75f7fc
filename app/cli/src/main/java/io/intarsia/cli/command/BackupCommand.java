package io.intarsia.cli.command;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.policy.BackupRecorder;
import io.intarsia.backup.policy.BackupRetention;
import io.intarsia.backup.policy.VmSettings;
import io.intarsia.backup.take.BackupRequest;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.RateLimit;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.RetentionOptions;
import io.intarsia.command.report.GcReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Library;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.VmSteps;
import io.intarsia.nightly.process.BackupHooks;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

final class BackupCommand extends LibraryCommand {
  /** The time to record a backup that a signal has interrupted. */
  private static final Duration SIGNAL_GRACE = Duration.ofSeconds(30);

  private final Argument<String> vm = optionalParameter("VM", "The VM's name or UUID in libvirt.");
  private final Argument<String> name =
      optionalParameter(
          "NAME", Converters::name, "The image to store the backup in. Default: the VM's name.");
  private final Argument<Boolean> all =
      flag("--all", "Back up all VMs on this host, running or not.");
  private final Argument<List<String>> exclude =
      options(
          "--exclude", "VM[:DISK]", "Skip a VM, or one of its disks, as in db:vdb. Repeatable.");
  private final RetentionOptions retention = retentionOptions();
  private final Argument<Path> scratch =
      directoryOption(
          "--scratch",
          "The directory for QEMU's scratch files, which hold the old contents of blocks that the guest overwrites"
              + " during the backup. Default: the disk's directory or, if space is short there, one of libvirt's"
              + " directories.");
  private final Argument<Boolean> checkpoint =
      flag(
          "--checkpoint",
          "Track changes in the qcow2 disks instead of in memory, so that backups stay incremental after the VM restarts."
              + " This creates a libvirt checkpoint, which interferes with snapshots and 'virsh undefine'.");
  private final Argument<Boolean> noCheckpoint =
      flag(
          "--no-checkpoint",
          "Do not track changes at all, so that every backup reads the disks in full. This is not the default:"
              + " without either option, changes are tracked in memory.");
  private final Argument<Boolean> noFreeze =
      flag(
          "--no-freeze", "Do not freeze the guest's file systems; take a crash-consistent backup.");
  private final Argument<List<String>> set =
      options(
          "--set",
          "VM:KEY=VALUE",
          "Override options for one VM. The settings are skip=yes|no, freeze=yes|no, checkpoint=yes|no|memory"
              + " and each --keep option, as in keep-daily=N. With checkpoint=memory, the dirty"
              + " bitmaps stay in QEMU's memory, as they do by default. Separate settings with commas. You can repeat"
              + " --set.");
  private final Argument<String> pre =
      option(
          "--pre-command",
          "COMMAND",
          "Run this shell command before each VM's backup. $INTARSIA_VM holds the VM's name.");
  private final Argument<String> post =
      option(
          "--post-command",
          "COMMAND",
          "Run this shell command after each VM's backup. $INTARSIA_RESULT is ok, failed or skipped.");
  private final Argument<Duration> hookTimeout =
      option(
          "--hook-timeout",
          "TIME",
          Durations::parse,
          "End --pre-command or --post-command when it has neither printed anything nor transferred data for this"
              + " long, such as 90s or 1h. Default: 5m.");
  private final Argument<Boolean> adopt =
      flag("--adopt", "Back up a stopped VM even if its newest backup came from another host.");
  private final Argument<RateLimit> limit = rateOption("Read");
  private final Argument<Boolean> log =
      flag("--log-disks", "Print a line before reading each disk.");
  private final Argument<String> connect =
      option(
          "--connect",
          "URI",
          "The libvirt connection. Default: $LIBVIRT_DEFAULT_URI, or else qemu:///system.");

  private final List<String> unmatched = new ArrayList<>();
  private final FutureTask<String> hostname = new FutureTask<>(() -> host().hostname());
  private final Function<Virsh, VmHost> hosts;
  private List<Vm> chosen = List.of();
  private boolean misconfigured;
  private boolean isRecorded;

  BackupCommand(Intarsia program) {
    this(program, VmHost.Libvirt::new);
  }

  BackupCommand(Intarsia program, Function<Virsh, VmHost> hosts) {
    super(
        program,
        "backup",
        "Back up a libvirt VM, running or not.",
        "Stores the VM's definition and a point-in-time copy of all its disks as a new version of an image. The"
            + " exit status is 1 if the backup of any VM failed.",
        "Dirty bitmaps track the guest's writes, so that later backups read only what has changed. There are three"
            + " modes. By default, the bitmaps are in QEMU's memory: the disk files are not modified, and the first backup"
            + " after a restart reads the disks in full. With --checkpoint, they are stored in the qcow2 disks and survive"
            + " a restart. With --no-checkpoint, there are none. In --set, the modes are checkpoint=memory, yes and no.");
    modifiesStore();
    this.hosts = hosts;
    examples(
        "sudo intarsia backup web",
        "sudo intarsia backup --all --keep-daily 7 --keep-weekly 4",
        "sudo intarsia backup --all --set db:freeze=no,checkpoint=yes,keep-daily=30",
        "sudo intarsia backup --all --exclude test --exclude db:vdb");
  }

  @Override
  protected void check() {
    refuseIf(all.get() != vm.isAbsent(), "specify either one VM or --all");
    refuseIf(all.get() && adopt.get(), "--adopt cannot be used with --all; specify the VM");
    refuseIf(
        checkpoint.get() && noCheckpoint.get(),
        "--checkpoint and --no-checkpoint cannot be combined");
  }

  private Tracking tracking() {
    if (noCheckpoint.get()) {
      return Tracking.NONE;
    }
    return checkpoint.get() ? Tracking.CHECKPOINT : Tracking.BITMAPS;
  }

  private Virsh virsh() {
    return connect.isAbsent() ? Virsh.forDefaultUri() : new Virsh(connect.get());
  }

  private VmHost host() {
    return hosts.apply(virsh());
  }

  /** The first backup creates the default store, as the first check-in does. */
  @Override
  protected Library open() throws IOException {
    List<Vm> candidates = all.get() ? host().vms() : List.of(host().find(vm.get()));
    for (String word : exclude.get()) {
      if (candidates.stream().noneMatch(each -> each.is(word) || each.is(VmSettings.vmOf(word)))) {
        unmatched.add("--exclude " + word + " does not match any VM to back up");
      }
    }
    unmatched.forEach(program::note);
    chosen =
        candidates.stream().filter(each -> exclude.get().stream().noneMatch(each::is)).toList();
    Threads.ahead("hostname", hostname);
    Threads.ahead("load-xml", Xml::warmUp);
    return program.stores().openOrCreateDefault();
  }

  /** A mistake must neither stop the backups nor remove those that the setting was to keep. */
  private void checkSettings(Library library) throws IOException {
    List<Vm> known = Vm.known(host().vms(), library.backups().list());
    for (String word : set.get()) {
      boolean valid = VmSettings.isValid(word);
      if (!valid || known.stream().noneMatch(each -> each.is(VmSettings.vmOf(word)))) {
        String why =
            valid
                ? " does not match any VM"
                : " has an invalid key or value (see 'intarsia help backup')";
        unmatched.add(
            "--set " + word + why + "; old backups will be kept until this option is fixed");
        program.note(unmatched.getLast());
        misconfigured = true;
      }
    }
  }

  private Set<String> excludedDisks(Vm of) {
    Set<String> disks = new HashSet<>();
    for (String word : exclude.get()) {
      if (of.is(VmSettings.vmOf(word))) {
        disks.add(word.substring(word.lastIndexOf(':') + 1));
      }
    }
    return disks;
  }

  @Override
  protected int run(Library library) throws IOException {
    if (chosen.isEmpty()) {
      program.note(virsh().uri() + " has no VMs to back up");
    }
    if (!set.get().isEmpty()) {
      checkSettings(library);
    }
    String host = Threads.await(hostname);
    Signals.extendGracePeriod(SIGNAL_GRACE);
    List<BackupReport> reports = new ArrayList<>();
    for (Vm each : chosen) {
      if (VmSettings.of(each, set.get()).isOn("skip", false)) {
        continue;
      }
      long start = System.nanoTime();
      BackupReport outcome = withHooks(library, each, host);
      boolean isInterrupted = Thread.interrupted();
      if (isInterrupted && program.isNightlyStep() && outcome.result() == null) {
        throw interruption(); // the job records why it ended this step
      }
      BackupReport report =
          recorded(library, outcome, host, (System.nanoTime() - start) / 1_000_000);
      if (isInterrupted) {
        throw interruption();
      }
      reports.add(report);
      if (!program.json()) {
        try (TextOutput text = text()) {
          report.text(text);
        }
      }
      if (report.error() != null) {
        program.note(each.name() + ": " + report.error());
      }
    }
    print(
        reports,
        reports.stream().allMatch(each -> each.removed().isEmpty()) ? null : gcIfDue(library));
    return status(reports);
  }

  private int status(List<BackupReport> reports) {
    boolean hasFailed = reports.stream().anyMatch(each -> each.error() != null);
    if (program.isNightlyStep() && hasFailed && isRecorded) {
      return VmSteps.FAILURE_RECORDED;
    }
    if (hasFailed || misconfigured) {
      return ExitStatus.FAILED;
    }
    return program.isNightlyStep() && reports.stream().allMatch(each -> each.result() == null)
        ? VmSteps.SKIPPED
        : ExitStatus.DONE;
  }

  private static InterruptedIOException interruption() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  private BackupHooks hooks() {
    return new BackupHooks(
        pre.orElse(""),
        post.orElse(""),
        hookTimeout.orElse(BackupHooks.DEFAULT_TIMEOUT),
        program.streams().environment(),
        program.streams().err()::println); // standard output is reserved for the report
  }

  /** The post-command runs however the backup ends. */
  private BackupReport withHooks(Library library, Vm each, String host) {
    if (!post.isAbsent()) {
      Signals.extendGracePeriod();
    }
    BackupReport report = new BackupReport(each, "", null, List.of(), "aborted", List.of());
    try {
      report = backUp(library, each, host);
    } finally {
      report = afterBackup(report);
    }
    return report;
  }

  private BackupReport afterBackup(BackupReport report) {
    String error = report.error();
    try {
      hooks()
          .after(
              report.vm(), error != null ? "failed" : report.result() == null ? "skipped" : "ok");
      return report;
    } catch (IOException e) {
      return report.withError((error == null ? "" : error + "; ") + e.getMessage());
    }
  }

  /** A VM that fails does not stop the others. */
  private BackupReport backUp(Library library, Vm each, String host) {
    String image = name.orElse(ImageName.plain(each));
    var warnings = new VmWarnings(each.name(), program.progress(), new CopyOnWriteArrayList<>());
    BackupResult result = null;
    try {
      image = name.isAbsent() ? ImageName.of(library, each) : image;
      hooks().before(each);
      VmSettings own = VmSettings.of(each, set.get());
      BackupRequest request =
          new BackupRequest(
              each,
              host,
              image,
              excludedDisks(each),
              scratch.orNull(),
              own.tracking(tracking()),
              own.isOn("freeze", !noFreeze.get()),
              limit.orElse(RateLimit.NONE),
              log.get() ? line -> program.hint(each.name() + ": " + line) : _ -> {},
              adopt.get());
      result = host().backUp(library, request, warnings);
      Retention kept = own.retention(retention.get()).in(retention.zone());
      List<Integer> removed =
          result == null || misconfigured
              ? List.of()
              : BackupRetention.apply(library, image, kept, warnings);
      String error = result == null ? null : result.error();
      return new BackupReport(each, image, result, removed, error, warnings.all());
    } catch (IOException | UncheckedIOException e) {
      String cause = Thread.currentThread().isInterrupted() ? "stopped by a signal" : message(e);
      String why = (result == null ? "" : "old backups were not removed: ") + cause;
      return new BackupReport(each, image, result, List.of(), why, warnings.all());
    }
  }

  private BackupReport recorded(Library library, BackupReport report, String host, long millis) {
    BackupResult result = report.result();
    if (result == null && report.error() == null && report.warnings().isEmpty()) {
      return report;
    }
    try {
      new BackupRecorder(library, host)
          .record(report.vm(), report.image(), result, report.error(), report.warnings(), millis);
      isRecorded = true;
      return report;
    } catch (IOException e) {
      return report.error() != null || result == null
          ? report
          : report.withError(
              "the backup was stored, but its status was not recorded: " + message(e));
    }
  }

  /** The message of a file system error may be just the file name. */
  private static String message(Exception e) {
    return e instanceof FileSystemException || e.getMessage() == null
        ? e.toString()
        : e.getMessage();
  }

  private void print(List<BackupReport> reports, @Nullable GcResult gc) throws IOException {
    printIfJson(json -> json.array(reports, (out, each) -> each.json(out, unmatched)));
    if (gc != null && !program.json()) {
      try (TextOutput text = text()) {
        GcReport.text(text, gc);
      }
    }
  }
}
