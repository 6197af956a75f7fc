package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupOutcome.Kind;
import io.intarsia.backup.policy.BackupRunner;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.policy.VmOverrides;
import io.intarsia.backup.policy.VmSelection;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.backup.take.VmHost;
import io.intarsia.bytes.work.RateLimit;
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
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.process.BackupHooks;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

public final class BackupCommand extends LibraryCommand {
  /** The time to record a backup that a signal has interrupted. */
  private static final Duration SIGNAL_GRACE = Duration.ofSeconds(30);

  private final Argument<String> vm = optionalParameter("VM", "The VM's name or UUID in libvirt.");
  private final Argument<String> name =
      optionalParameter(
          "NAME",
          Converters::name,
          "The image to store the backup in, which must not belong to another VM. Default: the VM's"
              + " name.");
  private final Argument<Boolean> all =
      flag("--all", "Back up all VMs on this host, running or not.");
  private final Argument<List<String>> exclude =
      options(
          "--exclude", "VM[:DISK]", "Skip a VM, or one of its disks, as in db:vdb. Repeatable.");
  private final Argument<String> message = messageOption();

  private final RetentionOptions retention = retentionOptions();
  private final Argument<Path> scratch =
      directoryOption(
          "--scratch",
          "The directory for QEMU's scratch files, which hold the old contents of blocks that the"
              + " guest overwrites during the backup. Default: the disk's directory or, if space is"
              + " short there, one of libvirt's directories.");
  private final Argument<Boolean> checkpoint =
      flag(
          "--checkpoint",
          "Track changes in the qcow2 disks instead of in memory, so that backups stay incremental"
              + " after the VM restarts. This creates a libvirt checkpoint, which interferes with"
              + " snapshots and 'virsh undefine'.");
  private final Argument<Boolean> noCheckpoint =
      flag(
          "--no-checkpoint",
          "Do not track changes at all, so that every backup reads the disks in full. This is not"
              + " the default: without either option, changes are tracked in memory.");
  private final Argument<Boolean> noFreeze =
      flag(
          "--no-freeze", "Do not freeze the guest's file systems; take a crash-consistent backup.");
  private final Argument<List<Junk>> drop =
      options(
          described(
                  "--drop",
                  "WHAT",
                  "Store zeros in place of swap space or page files, unless the guest is"
                      + " hibernated. WHAT is a comma-separated list of: swap, pagefile.")
              .splitRegex(",")
              .converters(Converters::backupDrop)
              .completionCandidates(List.of(Junk.SWAP.label(), Junk.PAGEFILE.label())));
  private final Argument<List<String>> set =
      options(
          "--set",
          "VM:KEY=VALUE",
          "Override options for one VM. The settings are skip=yes|no, freeze=yes|no,"
              + " checkpoint=yes|no|memory and each --keep option, as in keep-daily=N. With"
              + " checkpoint=memory, the dirty bitmaps stay in QEMU's memory, as they do by"
              + " default. Separate settings with commas. You can repeat --set.");
  private final Argument<String> pre =
      option(
          "--pre-command",
          "COMMAND",
          "Run this shell command before each VM's backup. $INTARSIA_VM holds the VM's name.");
  private final Argument<String> post =
      option(
          "--post-command",
          "COMMAND",
          "Run this shell command after each VM's backup. $INTARSIA_RESULT is ok, failed or"
              + " skipped.");
  private final Argument<Duration> hookTimeout =
      option(
          "--hook-timeout",
          "TIME",
          Durations::parse,
          "End --pre-command or --post-command when it has neither printed anything nor transferred"
              + " data for this long, such as 90s or 1h. Default: 5m.");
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

  private final Argument<Boolean> worker =
      flag(
          OptionSpec.builder("--worker")
              .hidden(true)
              .description("Run the tasks that the nightly job sends to standard input."));

  private final List<String> unmatched = new ArrayList<>();
  private final FutureTask<String> hostname = new FutureTask<>(() -> host().hostname());
  private final Function<Virsh, VmHost> hosts;
  private VmSelection selection = new VmSelection(List.of(), List.of(), List.of());
  private boolean misconfigured;

  public BackupCommand(Intarsia program) {
    this(program, VmHost.Libvirt::new);
  }

  BackupCommand(Intarsia program, Function<Virsh, VmHost> hosts) {
    super(
        program,
        "Back up a libvirt VM, running or not.",
        "Stores the VM's definition and a point-in-time copy of all its disks as a new version of"
            + " an image. The exit status is 1 if the backup of any VM failed, and 5 if it lacks a"
            + " disk or file that you have not excluded.",
        "Dirty bitmaps track the guest's writes, so that later backups read only what has changed."
            + " There are three modes. By default, the bitmaps are in QEMU's memory: the disk files"
            + " are not modified, and the first backup after a restart reads the disks in full."
            + " With --checkpoint, they are stored in the qcow2 disks and survive a restart. With"
            + " --no-checkpoint, there are none. In --set, the modes are checkpoint=memory, yes and"
            + " no.");
    this.hosts = hosts;
    examples(
        "sudo intarsia backup web",
        "sudo intarsia backup web --message \"before the upgrade\"",
        "sudo intarsia backup --all --keep-daily 7 --keep-weekly 4",
        "sudo intarsia backup --all --set db:freeze=no,checkpoint=yes,keep-daily=30",
        "sudo intarsia backup --all --exclude test --exclude db:vdb");
  }

  @Override
  protected void check() {
    refuseIf(!worker.get() && all.get() != vm.isAbsent(), "specify either one VM or --all");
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
  protected LibraryServices open() throws IOException {
    if (!worker.get()) {
      chooseVms();
    }
    Threads.ahead("hostname", hostname);
    Threads.ahead("load-xml", Xml::warmUp);
    return program.stores().openOrCreateDefault();
  }

  private void chooseVms() throws IOException {
    List<Vm> candidates = all.get() ? host().vms() : List.of(host().find(vm.get()));
    selection = new VmSelection(candidates, exclude.get(), set.get());
    warn(selection.exclusionWarnings());
  }

  /** A mistake must neither stop the backups nor remove those that the setting was to keep. */
  private void checkSettings(LibraryServices library) throws IOException {
    List<String> warnings =
        selection.settingWarnings(Vm.known(host().vms(), library.backups().list()));
    misconfigured = !warnings.isEmpty();
    warn(warnings);
  }

  private void warn(List<String> warnings) {
    unmatched.addAll(warnings);
    warnings.forEach(program::note);
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    BackupRunner runner =
        new BackupRunner(
            library,
            host(),
            Threads.await(hostname),
            program.streams().environment(),
            error -> Failure.of(error).kind() == Failure.Kind.DAMAGED,
            message.orElse(""));
    Signals.extendGracePeriod(SIGNAL_GRACE);
    if (worker.get()) {
      new WorkerLoop(runner, program.streams(), program.progress(), () -> gcIfDue(library)).run();
      return ExitStatus.DONE;
    }
    List<Vm> chosen = selection.included();
    if (chosen.isEmpty()) {
      program.note(virsh().uri() + " has no VMs to back up");
    }
    if (!name.isAbsent() && !chosen.isEmpty()) {
      ImageName.requireAvailable(library, name.get(), chosen.getFirst(), host().vms());
    }
    if (!set.get().isEmpty()) {
      checkSettings(library);
    }
    List<BackupOutcome> outcomes = new ArrayList<>();
    for (Vm each : chosen) {
      if (!selection.settingsOf(each).isOn("skip", false)) {
        outcomes.add(backUp(runner, each));
      }
    }
    print(
        outcomes,
        outcomes.stream().allMatch(each -> each.removed().isEmpty()) ? null : gcIfDue(library));
    boolean hasFailed = outcomes.stream().anyMatch(each -> each.kind() == Kind.FAILED);
    if (!all.get() && !hasFailed && outcomes.stream().allMatch(each -> each.result() == null)) {
      program.note("no backup of " + vm.get() + " was made");
      return ExitStatus.FAILED;
    }
    return hasFailed || misconfigured ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private BackupOutcome backUp(BackupRunner runner, Vm each) throws IOException {
    if (!post.isAbsent()) {
      Signals.extendGracePeriod();
    }
    program.progress().vm(each.name());
    Consumer<String> disks = log.get() ? program::hint : _ -> {};
    BackupOutcome outcome =
        new HookedBackup(
                runner,
                hooks(),
                program.progress(),
                disks,
                program.gaps().accepted(),
                /* requiresVm= */ !all.get())
            .run(task(each));
    program.progress().vm(null);
    program.gaps().addAll(outcome.gaps());
    if (!program.json()) {
      try (TextOutput text = text()) {
        BackupReport.text(text, outcome);
      }
    }
    if (outcome.error() != null) {
      program.note(each.name() + ": " + outcome.error());
    }
    return outcome;
  }

  private BackupHooks hooks() {
    return new BackupHooks(
        pre.orElse(""),
        post.orElse(""),
        hookTimeout.orElse(BackupHooks.DEFAULT_TIMEOUT),
        program.streams().environment(),
        program.streams().err()::println); // standard output is reserved for the report
  }

  private BackupTask task(Vm each) {
    VmOverrides own = selection.settingsOf(each);
    return new BackupTask(
        each,
        name.orNull(),
        selection.excludedDisks(each),
        scratch.isAbsent() ? null : scratch.get().toString(),
        own.tracking(tracking()),
        own.isOn("freeze", !noFreeze.get()),
        limit.orElse(RateLimit.NONE).bytesPerSecond(),
        adopt.get(),
        misconfigured ? Retention.NOTHING : own.retention(retention.get()).in(retention.zone()),
        drop.get(),
        /* isManual= */ !all.get() || own.retention(retention.get()).equals(Retention.NOTHING),
        null);
  }

  private void print(List<BackupOutcome> outcomes, @Nullable GcResult gc) throws IOException {
    printIfJson(
        () -> outcomes.stream().map(each -> BackupReport.BackupJson.of(each, unmatched)).toList());
    if (gc != null && !program.json()) {
      try (TextOutput text = text()) {
        GcReport.text(text, gc);
      }
    }
  }
}
