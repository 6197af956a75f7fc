package io.intarsia.cli.command;

import io.intarsia.backup.take.Leftovers;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.Budget;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.report.NightlyRunReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.nightly.DryRun;
import io.intarsia.nightly.HostMemory;
import io.intarsia.nightly.JobLock;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.LocalHost;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.nightly.setup.JobStatus;
import io.intarsia.nightly.setup.Setup;
import io.intarsia.nightly.setup.SetupReport;
import io.intarsia.nightly.setup.SetupRequest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

final class NightlyCommand extends Subcommand {
  private static final Path SETTINGS = Path.of(NightlyRun.DEFAULT_JOB);
  private static final Path VARIABLES = NightlySettings.VARIABLES;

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
  private final Argument<Integer> jobs =
      option(
          "--jobs",
          "N",
          Converters.number(1, "a number of VMs, at least 1"),
          "Back up N VMs at once. Default: the setting 'jobs', or else 1.");
  private final Argument<Boolean> cleanup =
      flag(
          "--cleanup",
          "If the last run was killed, end its backup jobs in libvirt, run its remaining post-commands and its"
              + " after-job command, and send the notifications. The systemd service does this after every run.");
  private final Argument<Boolean> newStore =
      flag(
          "--new-store",
          "Accept a new store in place of the one that this host has backed up to. Without this option, the job"
              + " fails, because the store's disk may not be mounted.");
  private final Argument<Boolean> status =
      flag("--status", "Show the store, the timer, the last run and each VM's backups.");
  private final Argument<List<String>> changes =
      options(
          "--set",
          "KEY=VALUE",
          "Change a setting in the file, and create the store if it is new. Repeat a key for a list; an empty value"
              + " removes it. Other keys are time, timer, encrypt, smtp-user and host-key. '--set -' reads a JSON"
              + " object from standard input, which may also have smtp-password.");

  NightlyCommand(Intarsia program) {
    super(
        program,
        "nightly",
        "Run the nightly backup job for all VMs on this host.",
        "Verifies part of the store, backs up every VM and removes its old backups. Depending on the settings, the"
            + " job then pushes the backups to another store, boots some of them, runs gc, mirrors the store and sends"
            + " notifications. A step that fails or stops making progress does not prevent the others. 'intarsia"
            + " backups' shows the result.",
        "If a setting is wrong, the VMs are still backed up, but nothing is removed. The exit status is 1 if a"
            + " setting is wrong, a step failed, or a VM that has vanished or is skipped has no recent backup. It is"
            + " 3 if any step found damage.",
        "Each settings file is a job of its own. A job does not remove backups that another job would keep.",
        "The store is the first of --store, $INTARSIA_STORE, the setting 'store', the store in"
            + " /etc/intarsia/config.toml, and /var/lib/intarsia.");
    examples(
        "sudo intarsia nightly --set store=/backup/intarsia --set timer=true",
        "sudo intarsia nightly --dry-run",
        "sudo intarsia nightly --jobs 2",
        "sudo intarsia nightly --config /etc/intarsia/weekly.toml");
  }

  @Override
  public Integer call() throws IOException {
    if (status.get() || !changes.get().isEmpty()) {
      return statusOrSet();
    }
    refuseIf(dryRun.get() && cleanup.get(), "--dry-run cannot be used with --cleanup");
    refuseIf(
        newStore.get() && (dryRun.get() || cleanup.get()),
        "--new-store cannot be used with --dry-run or --cleanup");
    for (Path file : Stream.of(config, envFile).map(Argument::orNull).toList()) {
      refuseIf(file != null && Files.notExists(file), file + ": no such file");
    }
    NightlySettings settings = settings();
    try {
      selectStore(settings);
    } catch (IOException e) {
      if (dryRun.get() || cleanup.get()) {
        throw e;
      }
      NightlyJob job = new NightlyJob(settings, host(settings, null), output());
      return print(job.refuse(String.valueOf(e.getMessage())));
    }
    if (dryRun.get()) {
      return print(new DryRun(settings, host(settings, null)));
    }
    Signals.extendGracePeriod();
    String store = settings.get(Key.STORE);
    try (JobLock lock = JobLock.tryLock(store, settings.environment())) {
      LocalHost host = host(settings, lock);
      NightlyJob job = new NightlyJob(settings, host, output());
      if (cleanup.get()) {
        List<Vm> active = lock == null ? null : lock.leftovers();
        if (lock != null && active != null) {
          job.cleanUp(active, vm -> Leftovers.remove(host.virsh(), vm));
          lock.markEnded();
        }
        return ExitStatus.DONE;
      }
      if (lock == null) {
        return print(job.refuse("another nightly job is still backing up to " + store));
      }
      if (lock.leftovers() != null) {
        program.note(
            "the previous run was killed, and any pending post-command and after-job did not run; to finish a killed"
                + " run, call 'intarsia nightly --cleanup' before the next one");
      }
      if (newStore.get()) {
        new HostMemory(settings).forgetStore();
      }
      lock.markRunning(List.of());
      NightlyJob.Result result = job.run();
      lock.markEnded();
      return print(result);
    }
  }

  private NightlySettings settings() {
    Path variables = envFile.isAbsent() && config.isAbsent() ? VARIABLES : envFile.orNull();
    NightlySettings settings =
        new NightlySettings(config.orElse(SETTINGS), variables, program.streams().environment());
    if (program.stores().keyFile() != null) {
      settings.set(Key.KEY_FILE, program.stores().keyFile().toString(), "--key-file");
    }
    if (!jobs.isAbsent()) {
      settings.set(Key.JOBS, jobs.get().toString(), "--jobs");
    }
    int wanted = Integer.parseInt(settings.get(Key.JOBS));
    int affordable = Math.max(1, Budget.spareProcesses());
    if (wanted > affordable) {
      program.note("not enough memory for " + wanted + " backups at once; using " + affordable);
      settings.set(Key.JOBS, Integer.toString(affordable), "--jobs");
    }
    return settings;
  }

  private int statusOrSet() throws IOException {
    refuseIf(
        Stream.of(dryRun, cleanup, newStore).anyMatch(Argument::get)
            || !jobs.isAbsent()
            || (status.get() && !changes.get().isEmpty()),
        "--status and --set cannot be used with each other, or with the arguments for running the job");
    return status.get() ? printStatus() : set();
  }

  private int printStatus() throws IOException {
    NightlySettings settings = settings();
    selectStore(settings);
    JobStatus found = new JobStatus(host(settings, null));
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
    SettingsDraft draft =
        new SettingsDraft(
            config.orElse(SETTINGS),
            variablesFile(),
            program.streams().environment(),
            program.stores().hostStore());
    SetupReport report = new Setup(draft, request, each -> host(each, null), program::note).run();
    printReport(report.recoveryKey() == null, report::json, report::text);
    report.requireSuccess();
    return ExitStatus.DONE;
  }

  private @Nullable Path variablesFile() {
    return envFile.isAbsent() && config.isAbsent() ? VARIABLES : envFile.orNull();
  }

  private void selectStore(NightlySettings settings) throws IOException {
    String given = program.stores().storeOption();
    String ofHost =
        given != null || settings.isSet(Key.STORE) ? null : program.stores().hostStore();
    if (given != null) {
      settings.set(Key.STORE, given, "--store");
    } else if (ofHost != null) {
      settings.set(Key.STORE, ofHost, "config.toml");
    }
  }

  private LocalHost host(NightlySettings settings, @Nullable JobLock lock) {
    Streams own = program.streams();
    Streams ofJob =
        new Streams(own.in(), own.out(), own.err(), false, false, settings.environment());
    return new LocalHost(settings, new Intarsia(ofJob, new StoreLocator()), lock);
  }

  /** Errors in writing the log must not stop the backups, and a print stream ignores them. */
  private JobOutput output() {
    PrintStream err = program.streams().err();
    PrintStream out =
        program.json()
            ? err
            : new PrintStream(program.streams().out(), true, StandardCharsets.UTF_8);
    Consumer<String> results = program.isQuiet() ? _ -> {} : out::println;
    return new JobOutput(results, err::println);
  }

  private int print(NightlyJob.Result result) throws IOException {
    printIfJson(json -> NightlyRunReport.json(json, result.run()));
    return result.status();
  }

  private int print(DryRun plan) throws IOException {
    plan.warnings().forEach(program::note);
    printResult(plan::json, plan::text);
    plan.errors().forEach(program.progress()::inform);
    return plan.errors().isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
