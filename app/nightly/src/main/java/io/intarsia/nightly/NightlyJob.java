package io.intarsia.nightly;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NearestName;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.process.SupervisedProcess;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsProblem;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One run of the nightly job. A step that fails or hangs does not prevent the others. An
 * interruption or the time limit stops the run, which still cleans up, records itself and notifies.
 */
public final class NightlyJob {
  /** Clients give up on a dead server sooner, with a better message. */
  static final Duration STORE_TIMEOUT = Duration.ofSeconds(390);

  /** For a store that the job's own commands may not have made available yet, or any more. */
  private static final Duration ABSENT_STORE_TIMEOUT = Duration.ofSeconds(30);

  /** How often changing progress is recorded. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  /** The job's result, its exit status apart from gaps, and what it has left out. */
  public record Result(NightlyRun run, int status, List<Gap> gaps) {}

  /** Ends what a killed backup has left running in a VM. */
  @FunctionalInterface
  public interface Release {
    void run(Vm vm) throws IOException;
  }

  private final NightlySettings settings;
  private final NightlyHost host;
  private final JobOutput output;
  private final RunRecorder recorder;
  private final Notifier notifier;
  private final @Nullable List<String> selection;
  private volatile boolean isStoreOpen;
  private volatile boolean isCancelled;

  public NightlyJob(NightlySettings settings, NightlyHost host, JobOutput output) {
    this(settings, host, output, null);
  }

  /**
   * @param selection null for the whole job; otherwise the names or UUIDs of the VMs for a partial
   *     run, which has only the hooks and these backups, and is neither recorded nor notified
   */
  public NightlyJob(
      NightlySettings settings,
      NightlyHost host,
      JobOutput output,
      @Nullable List<String> selection) {
    this.selection = selection;
    this.settings = settings;
    this.host = host;
    this.output = output;
    this.recorder = new RunRecorder(settings, host, output, isPartial());
    this.notifier = new Notifier(settings);
  }

  private boolean isPartial() {
    return selection != null;
  }

  public Result run() {
    remember();
    List<String> warnings = new ArrayList<>();
    try (StoreConnection store = link(STORE_TIMEOUT)) {
      String stop = runWithinLimit(store);
      if (stop != null) {
        recorder.add("job").fail(stop);
      }
      recorder.end(stop == null ? State.SUCCEEDED : State.STOPPED);
      if (isPartial() && isStoreOpen) {
        recorder.recordProgress(store);
      }
      recordEnd(store, warnings);
      if (settings.general().afterJob() == null) {
        return finish(warnings, store);
      }
    }
    afterJob();
    try (StoreConnection store = link(ABSENT_STORE_TIMEOUT)) {
      return finish(warnings, store);
    }
  }

  /** Does what a killed run could not do. Its record already counts as killed. */
  public Result cleanUp(List<Vm> active, Release release) {
    recorder.add("job").fail("the job was killed, or its host lost power");
    for (Vm vm : active) {
      Step step = recorder.add("backup " + vm.name(), vm, null);
      step.run(_ -> release.run(vm));
      step.run(_ -> VmSteps.hooks(settings, vm, step).after(vm, BackupOutcome.Kind.FAILED));
    }
    recorder.end(State.KILLED);
    afterJob();
    Result result = finish(List.of(), null);
    HostRuns runs = new HostRuns(settings);
    NightlyRun unfinished = runs.unfinished();
    try {
      if (unfinished != null && !isPartial()) {
        runs.remember(unfinished.killed()); // or the next boot would report it again
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot remember the end of the killed run", e);
    }
    return result;
  }

  /** Fails and notifies without touching the store, whose record may belong to another job. */
  public Result refuse(String why) {
    recorder.add("start").fail(why);
    recorder.end(State.FAILED);
    return finish(List.of(), null);
  }

  private StoreConnection link(Duration timeout) {
    return link(settings, host, timeout);
  }

  static StoreConnection link(NightlySettings settings, NightlyHost host, Duration timeout) {
    return new StoreConnection(
        host,
        settings.store().location(),
        Collections.min(List.of(timeout, settings.general().stepTimeout())));
  }

  /** Returns why the steps were stopped, or null. */
  private @Nullable String runWithinLimit(StoreConnection store) {
    Duration limit = settings.general().timeout();
    String stop = null;
    try (ExecutorService threads = Threads.start("nightly", 2)) {
      Future<?> heartbeat = threads.submit(() -> beat(store));
      Future<?> steps = threads.submit(() -> runSteps(store));
      try {
        steps.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        isCancelled = true;
        stop = "stopped by a signal";
      } catch (TimeoutException e) {
        stop = "timed out: the job's time limit is " + Durations.brief(limit);
      } catch (ExecutionException e) {
        DebugLog.failed("the nightly job", e);
        stop = Failure.internalError(e.getCause());
      }
      steps.cancel(true);
      heartbeat.cancel(true);
    }
    return Thread.interrupted() && stop == null ? "stopped by a signal" : stop;
  }

  private void beat(StoreConnection store) {
    try {
      List<String> recorded = List.of();
      for (long tick = 1; ; tick++) {
        Thread.sleep(PROGRESS_INTERVAL);
        if (tick % NightlyRun.HEARTBEAT.dividedBy(PROGRESS_INTERVAL) != 0) {
          List<String> progress = recorder.progress();
          if (isStoreOpen && !progress.equals(recorded)) {
            recorder.update(store);
            recorded = progress;
          }
        } else if (isStoreOpen) {
          recorder.beat(store);
        } else if (recorder.wasRecorded()) {
          recordEarly();
        }
      }
    } catch (InterruptedException e) {
      // The steps have ended.
    }
  }

  private void runSteps(StoreConnection store) {
    StoreSteps storeSteps = new StoreSteps(settings, new StepCommands(settings, host), store);
    Step check = recorder.add("settings");
    String before = settings.general().beforeJob();
    boolean isPrepared = before == null || beforeJob(before);
    ExpectedStore expected = new ExpectedStore(settings, host, store);
    isStoreOpen = start(recorder.add("store"), step -> expected.open(step, isPrepared));
    List<Vm> vms = new ArrayList<>();
    if (isStoreOpen) {
      recorder.update(store);
    }
    boolean isListed =
        isStoreOpen
            && start(
                recorder.add("list VMs"),
                step -> {
                  if (selection == null) {
                    listVms(step, store, vms);
                  } else {
                    vms.addAll(select(selection, step, store));
                  }
                });
    check.run(this::reportSettings);
    if (isPartial()) {
      new VmSteps(vms, settings, host, store, recorder, () -> isCancelled).run();
    } else if (isStoreOpen) {
      List<Vm> included = settings.included(vms);
      List<Runnable> planned = plan(storeSteps.beforeBackups(), store);
      VmSteps backups = new VmSteps(included, settings, host, store, recorder, () -> isCancelled);
      Duration limit = settings.general().timeout();
      EarlyCopies early = new EarlyCopies(storeSteps.copies(isPrepared), limit, recorder);
      planned.add(() -> early.during(backups::run));
      planned.add(() -> {
        if (isListed && !Thread.currentThread().isInterrupted()) {
          new RecentBackups(settings, host, store, vms).check(recorder);
        }
      });
      planned.addAll(plan(storeSteps.afterBackups(isPrepared), store));
      recorder.update(store);
      planned.forEach(Runnable::run);
    }
  }

  private List<Runnable> plan(Map<String, Step.Work> works, StoreConnection store) {
    List<Runnable> planned = new ArrayList<>();
    works.forEach((name, work) -> {
      Step step = recorder.add(name);
      planned.add(() ->
          start(
              step,
              _ -> {
                recorder.update(store);
                work.run(step);
              }));
    });
    return planned;
  }

  /** Leaves the step pending if the job is stopping. */
  private static boolean start(Step step, Step.Work work) {
    return !Thread.currentThread().isInterrupted() && step.run(work);
  }

  private boolean beforeJob(String command) {
    return start(
        recorder.add("before-job"),
        step -> {
          recordEarly();
          hook(step, command, SupervisedProcess.Kind.HOOK, "");
        });
  }

  /** If the store is already there, it learns of a run that is killed during before-job. */
  private void recordEarly() {
    try (StoreConnection early = link(ABSENT_STORE_TIMEOUT)) {
      recordIfReachable(early);
    }
  }

  private void afterJob() {
    String command = settings.general().afterJob();
    if (command == null) {
      return;
    }
    String result = recorder.snapshot().needsAttention() ? "failed" : "ok";
    recorder
        .add("after-job")
        .run(step -> hook(step, command, SupervisedProcess.Kind.CLEANUP, result));
    Thread.interrupted(); // the notifications are still due
  }

  private void hook(Step step, String command, SupervisedProcess.Kind kind, String result)
      throws IOException {
    Map<String, String> environment = settings.environment();
    environment.put("INTARSIA_RESULT", result);
    environment.put("INTARSIA_RUN", isPartial() ? "partial" : "full");
    new SupervisedProcess("the command", kind, settings.general().hookTimeout())
        .runShell(command, environment, step::err);
  }

  private void listVms(Step step, StoreConnection store, List<Vm> vms) throws IOException {
    vms.addAll(host.vms());
    checkSettings(step, store, vms);
    if (vms.isEmpty()) {
      step.note("libvirt has no VMs to back up");
    }
    for (Vm vm : vms) {
      if (settings.of(vm).skip()) {
        step.out(MessageLine.safe(vm.name() + ": skipped, because the settings exclude it"));
      }
    }
    Map<String, Long> millis = durationsInStoppedRun(store);
    vms.sort(Comparator.comparing(vm -> millis.getOrDefault(vm.uuid(), 0L)));
  }

  private List<Vm> select(List<String> words, Step step, StoreConnection store) throws IOException {
    List<Vm> all = host.vms();
    for (String word : words) {
      if (all.stream().noneMatch(vm -> vm.is(word))) {
        List<String> names = all.stream().map(Vm::name).toList();
        throw new LibraryException(
            "there is no VM '" + word + "'" + NearestName.question(word, names));
      }
    }
    checkSettings(step, store, all);
    return all.stream().filter(vm -> words.stream().anyMatch(vm::is)).toList();
  }

  private void checkSettings(Step step, StoreConnection store, List<Vm> vms) {
    new RecentBackups(settings, host, store, vms).rememberTransientVms(step);
    SettingsCheck check = new SettingsCheck(settings, host, store);
    check.run(vms).remember(step::note);
    check.respectOtherJobs(vms);
    recorder.setVms(settings.included(vms));
    if (check.isFirstUse()) {
      check.warnOfSharedDisk(vms, step::note);
    }
  }

  /** A VM that used up the previous run's time goes last, so that the others get their turn. */
  private Map<String, Long> durationsInStoppedRun(StoreConnection store) {
    Map<String, Long> millis = new HashMap<>();
    try {
      store.call(library -> library.backups().runsOn(host.name())).stream()
          .filter(run -> run.state() != State.RUNNING)
          .filter(run -> run.job().isEmpty() || run.job().equals(settings.job()))
          .limit(1)
          .filter(run -> run.state() == State.STOPPED || run.state() == State.KILLED)
          .flatMap(run -> run.steps().stream())
          .forEach(step -> millis.put(String.valueOf(step.vm()), step.millis()));
    } catch (IOException e) {
      DebugLog.ignored("cannot read the durations of the previous run", e);
      // The usual order will do.
    }
    return millis;
  }

  private void reportSettings(Step step) {
    settings.warnings().forEach(step::note);
    for (String problem : settings.problems()) {
      step.note(problem);
      step.failQuietly(SettingsProblem.sentence(problem), ExitStatus.FAILED);
    }
    if (!settings.problems().isEmpty()) {
      step.note("no backups are removed until the settings are corrected");
    }
  }

  /** A run fails if its store hangs, or if it would look killed because its end is not recorded. */
  private void recordEnd(StoreConnection store, List<String> warnings) {
    try {
      recorder.record(store);
      for (BackupStatus vm : store.call(library -> library.backups().list())) {
        if (NightlyRun.of(List.of(recorder.snapshot()), vm) != null) {
          vm.warnings().forEach(warning -> warnings.add(vm.vm() + ": " + warning));
        }
      }
    } catch (IOException e) {
      if (isStoreOpen && (recorder.wasRecorded() || store.hasTimedOut())) {
        recorder.add("record").fail(Failure.of(e).message());
      }
    }
  }

  /**
   * @param store receives the steps that follow the end of the run; null to record nothing
   */
  private Result finish(List<String> warnings, @Nullable StoreConnection store) {
    if (!isPartial()) {
      notifier.send(recorder, warnings);
    }
    if (store != null && (notifier.isConfigured() || settings.general().afterJob() != null)) {
      recordIfReachable(store);
    }
    remember();
    NightlyRun run = recorder.snapshot();
    if (run.needsAttention()) {
      output.note((isPartial() ? "the backup " : "the nightly job ") + run.summary());
    }
    return new Result(run, recorder.exitStatus(), recorder.gaps());
  }

  /** The cleanup after a killed run is not a run of its own. */
  private void remember() {
    NightlyRun run = recorder.snapshot();
    try {
      if (!isPartial() && run.state() != State.KILLED) {
        new HostRuns(settings).remember(run);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot remember the run on this host", e);
    }
  }

  private void recordIfReachable(StoreConnection store) {
    try {
      recorder.record(store);
    } catch (IOException e) {
      DebugLog.ignored("cannot record the run in the store", e);
      // The job's commands may mount and unmount the store.
    }
  }
}
