package io.intarsia.cli.command.vmbackup;

import io.intarsia.backup.take.Leftovers;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.cli.command.DebugSetting;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.report.NightlyRunReport.NightlyRunJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.ProgressJson;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.Checklist;
import io.intarsia.nightly.DryRun;
import io.intarsia.nightly.HostRuns;
import io.intarsia.nightly.HostState;
import io.intarsia.nightly.JobLock;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.LocalHost;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.Preflight;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.nightly.setup.ForgottenMirror;
import io.intarsia.nightly.setup.JobStatus;
import io.intarsia.nightly.setup.Setup;
import io.intarsia.nightly.setup.SetupReport;
import io.intarsia.nightly.setup.SetupRequest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class NightlyCommand extends Subcommand {
  private static final Path SETTINGS = Path.of(NightlyRun.DEFAULT_JOB);
  private static final Path VARIABLES = NightlySettings.VARIABLES;

  private final Argument<List<String>> vms =
      optionalParameters(
          "VM",
          "Back up only these VMs, by name or UUID, with their settings and hooks. Retention, the"
              + " other steps and the notifications are left out, and this does not count as a run"
              + " of the job.");
  private final Argument<Path> config =
      fileOption("--config", "Read the settings from FILE. Default: " + SETTINGS + ".");
  private final Argument<Path> envFile =
      fileOption(
          "--env-file",
          "Read environment variables from FILE. Default: "
              + VARIABLES
              + ", unless you use --config.");
  private final Argument<Boolean> dryRun =
      flag(
          "--dry-run",
          "Print the settings in force, and what would be backed up and removed. Change nothing.");
  private final Argument<Boolean> test =
      flag(
          "--test",
          "Check the settings, the store, libvirt and each destination, and send a test"
              + " notification. Make no backup, and run no hook.");
  private final Argument<Integer> jobs =
      option(
          "--jobs",
          "N",
          Converters.number(1, "a number of VMs, at least 1"),
          "Back up N VMs at once. Default: the setting 'jobs', or else 1.");
  private final Argument<Boolean> cleanup =
      flag(
          "--cleanup",
          "If the last run was killed or lost power, end its backup jobs in libvirt, run its"
              + " remaining post-commands and its after-job command, and send the notifications."
              + " The systemd service does this after every run, and at boot.");
  private final Argument<Boolean> newStore =
      flag(
          "--new-store",
          "Accept a new store in place of the one that this host has backed up to. Without this"
              + " option, the job fails, because the store's disk may not be mounted.");
  private final Argument<Boolean> status =
      flag(
          "--status",
          "Show the store, the timer, the last run and each VM's backups. If you name VMs, list"
              + " their restore points.");

  private final Argument<Boolean> brief =
      flag(
          "--brief", "With --status, only count the restore points. This is faster with many VMs.");
  private final Argument<List<String>> changes =
      options(
          "--set",
          "KEY=VALUE",
          "Change a setting in the file, and create the store if it is new. Repeat a key for a"
              + " list; an empty value removes it. Other keys are time, timer, encrypt, smtp-user"
              + " and host-key. '--set -' reads a JSON object from standard input, which may also"
              + " have smtp-password and recovery-key.");
  private final StoreLocator locator = new StoreLocator(program);

  public NightlyCommand(Intarsia program) {
    super(
        program,
        "Run the nightly backup job for all VMs on this host.",
        "Verifies part of the store, backs up every VM and removes its old backups. Depending on"
            + " the settings, the job then pushes the backups to another store, boots some of them,"
            + " runs gc, mirrors the store and sends notifications. A step that fails or stops"
            + " making progress does not prevent the others. 'intarsia backups' shows the result.",
        "If a setting is wrong, the VMs are still backed up, but nothing is removed. The exit"
            + " status is 1 if a setting is wrong, a step failed, or a VM that has vanished or is"
            + " skipped has no recent backup. It is 3 if any step found damage, and otherwise 5 if"
            + " a backup lacks a disk or file that exclude-disks does not name.",
        "Each settings file is a job of its own. A job does not remove backups that another job"
            + " would keep. A host that uses another job's store also keeps what the store's"
            + " recorded policies keep; --dry-run shows how to replace them.",
        "The store is the first of --store, $INTARSIA_STORE, the setting 'store', the store in"
            + " /etc/intarsia/config.toml, and /var/lib/intarsia.");
    examples(
        "sudo intarsia nightly --set store=/backup/intarsia --set timer=true",
        "sudo intarsia nightly --dry-run",
        "sudo intarsia nightly --test",
        "sudo intarsia nightly db",
        "sudo intarsia nightly --config /etc/intarsia/weekly.toml");
  }

  @Override
  public Integer call() throws IOException {
    try {
      return execute();
    } finally {
      locator.closeClusters();
    }
  }

  private int execute() throws IOException {
    refuseIf(brief.get() && !status.get(), "--brief requires --status");
    if (status.get() || !changes.get().isEmpty()) {
      try {
        return statusOrSet();
      } finally {
        locator.closeMirrors();
      }
    }
    refuseIf(dryRun.get() && cleanup.get(), "--dry-run cannot be used with --cleanup");
    refuseIf(
        newStore.get() && (dryRun.get() || cleanup.get()),
        "--new-store cannot be used with --dry-run or --cleanup");
    refuseIf(
        test.get() && (dryRun.get() || cleanup.get() || newStore.get()),
        "--test cannot be used with --dry-run, --cleanup or --new-store");
    refuseIf(
        selection() != null && (test.get() || dryRun.get() || cleanup.get()),
        "VMs cannot be named with --test, --dry-run or --cleanup");
    for (Path file : Stream.of(config, envFile).map(Argument::orNull).toList()) {
      refuseIf(file != null && Files.notExists(file), file + ": no such file");
    }
    NightlySettings settings = settings();
    if (!cleanup.get()
        && !dryRun.get()
        && !test.get()
        && ForgottenMirror.resume(settings, this::draft, program::note)) {
      settings = settings();
    }
    if (cleanup.get() && settings.isOn(Key.RECOVER_FROM)) {
      return ExitStatus.DONE;
    }
    try {
      selectStore(settings);
      requireNoRecovery(settings);
    } catch (IOException e) {
      if (dryRun.get() || cleanup.get() || test.get()) {
        throw e;
      }
      NightlyJob job = new NightlyJob(settings, host(settings, null), output(), selection());
      return print(job.refuse(String.valueOf(e.getMessage())));
    }
    if (dryRun.get()) {
      return print(new DryRun(settings, host(settings, null)));
    }
    Signals.extendGracePeriod();
    if (test.get()) {
      return test(settings);
    }
    return cleanup.get() ? cleanUp(settings) : run(settings);
  }

  /** The job would create an empty store, and even its test writes to the mirror. */
  private static void requireNoRecovery(NightlySettings settings) throws LibraryException {
    if (settings.isOn(Key.RECOVER_FROM)) {
      throw new LibraryException(
          "the job is paused while this host recovers from a mirror; download the store, and then"
              + " resume the job in Cockpit or remove the setting recover-from");
    }
  }

  /** Null for the whole job. */
  private @Nullable List<String> selection() {
    return vms.get().isEmpty() ? null : vms.get();
  }

  private int test(NightlySettings settings) throws IOException {
    if (!settings.isSet(Key.STEP_TIMEOUT)) {
      settings.set(Key.STEP_TIMEOUT, "2m", "--test");
    }
    Checklist checks =
        new Preflight(
                settings,
                host(settings, null),
                check -> {
                  if (program.streams().errIsTerminal()) {
                    program.hint("testing " + check);
                  }
                })
            .run();
    program.gaps().addAll(checks.gaps());
    printResult(checks::json, text -> checks.text(text, program.isQuiet()));
    return checks.hasFailed() ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private int cleanUp(NightlySettings settings) throws IOException {
    try (JobLock lock = JobLock.tryLock(settings.store().location(), settings.environment())) {
      List<Vm> active = lock == null ? null : lock.leftovers();
      // A reboot deletes root's lock file.
      boolean wasCutOff =
          lock != null && active == null && new HostRuns(settings).unfinished() != null;
      if (lock != null && (active != null || wasCutOff)) {
        LocalHost host = host(settings, lock);
        new NightlyJob(settings, host, output(), lock.wasPartial() ? List.of() : null)
            .cleanUp(active == null ? List.of() : active, vm -> Leftovers.remove(host.virsh(), vm));
        lock.markEnded();
      }
      return ExitStatus.DONE;
    }
  }

  /** The backup of one VM must not cost the others their night, so the whole job waits for it. */
  private @Nullable JobLock lock(NightlySettings settings) throws IOException {
    long maxSeconds = settings.general().timeout().toSeconds() / 4;
    AtomicLong seconds = new AtomicLong();
    return JobLock.tryLock(
        settings.store().location(),
        settings.environment(),
        selection() != null,
        () -> {
          if (seconds.getAndIncrement() == 0) {
            program.hint("waiting for a running 'intarsia nightly VM' to finish");
          }
          try {
            Thread.sleep(Duration.ofSeconds(1));
            return seconds.get() <= maxSeconds;
          } catch (InterruptedException e) {
            return false; // the job fails, and still notifies
          }
        });
  }

  private int run(NightlySettings settings) throws IOException {
    String store = settings.store().location();
    try (JobLock lock = lock(settings)) {
      NightlyJob job = new NightlyJob(settings, host(settings, lock), output(), selection());
      if (lock == null) {
        return print(job.refuse("another nightly job is still backing up to " + store));
      }
      if (lock.leftovers() != null) {
        program.note(
            "the previous run was killed, and any pending post-command and after-job did not run;"
                + " to finish a killed run, call 'intarsia nightly --cleanup' before the next one");
      }
      if (newStore.get()) {
        new HostState(settings).forgetStore();
      }
      lock.markRunning(List.of());
      NightlyJob.Result result = job.run();
      lock.markEnded();
      return print(result);
    }
  }

  private NightlySettings settings() {
    Map<String, String> environment = new HashMap<>(program.streams().environment());
    if (test.get() && config.isAbsent()) {
      environment.remove("SSH_AUTH_SOCK"); // the service cannot use the caller's agent
    }
    NightlySettings settings =
        new NightlySettings(config.orElse(SETTINGS), variablesFile(), environment);
    if (!environment.containsKey(DebugLog.VARIABLE)) {
      DebugSetting.apply(settings.environment(), program.streams().err());
    }
    if (program.stores().keyFile() != null) {
      settings.set(Key.KEY_FILE, program.stores().keyFile().toString(), "--key-file");
    }
    if (!jobs.isAbsent()) {
      settings.set(Key.JOBS, jobs.get().toString(), "--jobs");
    }
    int wanted = settings.general().jobs();
    int affordable = Math.max(1, Budget.spareProcesses());
    if (wanted > affordable) {
      program.note("not enough memory for " + wanted + " backups at once; using " + affordable);
      settings.set(Key.JOBS, Integer.toString(affordable), "--jobs");
    }
    return settings;
  }

  private int statusOrSet() throws IOException {
    refuseIf(
        Stream.of(dryRun, cleanup, newStore, test).anyMatch(Argument::get)
            || (selection() != null && !status.get())
            || !jobs.isAbsent()
            || (status.get() && !changes.get().isEmpty()),
        "--status and --set cannot be used with each other, or with the arguments for running the"
            + " job");
    return status.get() ? printStatus() : set();
  }

  private int printStatus() throws IOException {
    NightlySettings settings = settings();
    selectStore(settings);
    JobStatus found = new JobStatus(settings, host(settings, null), vms.get(), brief.get());
    settings.warnings().forEach(program::note);
    printResult(found::json, found::text);
    found.problems().forEach(program.progress()::inform);
    return ExitStatus.DONE;
  }

  private int set() throws IOException {
    refuseIf(
        !program.stores().options().isEmpty(),
        "--store and --key-file are not saved; use --set store=STORE and --set key-file=FILE");
    SetupRequest request = new SetupRequest(changes.get(), program.streams().in());

    SetupReport report = new Setup(draft(), request, each -> host(each, null), program::note).run();
    printReport(report.recoveryKey() == null, report::json, report::text);
    report.requireSuccess();
    return ExitStatus.DONE;
  }

  private SettingsDraft draft() throws IOException {
    return new SettingsDraft(
        config.orElse(SETTINGS),
        variablesFile(),
        program.streams().environment(),
        program.stores().hostStore());
  }

  private @Nullable Path variablesFile() {
    return envFile.isAbsent() && config.isAbsent() ? VARIABLES : envFile.orNull();
  }

  private void selectStore(NightlySettings settings) throws IOException {
    String given = program.stores().storeOption();
    if (given != null) {
      settings.set(Key.STORE, given, "--store");
    } else if (!settings.isSet(Key.STORE)) {
      settings.withHostStore(program.stores().hostStore());
    }
  }

  private LocalHost host(NightlySettings settings, @Nullable JobLock lock) {
    Streams own = program.streams();
    Streams ofJob =
        new Streams(own.in(), own.out(), own.err(), false, false, settings.environment());
    return new LocalHost(settings, new Intarsia(ofJob, locator), lock, program.gaps().accepted());
  }

  /** Errors in writing the log must not stop the backups, and a print stream ignores them. */
  private JobOutput output() {
    PrintStream err = program.streams().err();
    PrintStream out =
        program.json()
            ? err
            : new PrintStream(program.streams().out(), true, StandardCharsets.UTF_8);
    Consumer<String> results = program.isQuiet() ? _ -> {} : out::println;
    if (!program.hasJsonProgress()) {
      return new JobOutput(results, err::println, (_, _) -> {});
    }
    return new JobOutput(
        program.json() ? program::hint : results,
        this::relay,
        (vm, now) -> program.progress().relay(vm, now.what(), now.doneBytes(), now.totalBytes()));
  }

  /** Lines without Intarsia's prefix are the output of hooks. */
  private void relay(String line) {
    String text = line.replaceFirst("^intarsia: ", "");
    if (text.equals(line)) {
      program.progress().inform(text);
    } else {
      program.note(text);
    }
  }

  private int print(NightlyJob.Result result) throws IOException {
    program.gaps().addAll(result.gaps());
    printIfJson(() -> NightlyRunJson.of(result.run()));
    if (program.hasJsonProgress() && result.status() != ExitStatus.DONE) {
      new ProgressJson(program.streams().err())
          .errorSummary(
              result.run().failures().stream()
                  .map(step -> step.name() + ": " + step.message())
                  .collect(Collectors.joining("; ")));
    }
    return result.status();
  }

  private int print(DryRun plan) throws IOException {
    plan.warnings().forEach(program::note);
    printResult(plan::json, plan::text);
    plan.errors().forEach(program.progress()::inform);
    return plan.errors().isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
