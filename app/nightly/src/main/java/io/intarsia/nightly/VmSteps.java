package io.intarsia.nightly;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupRecorder;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.work.Budget;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.Retention;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.process.BackupHooks;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.worker.BackupWorker;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Backs up the VMs, with one worker for each of {@code jobs}. The job runs the hooks and records
 * the outcomes itself, so that both outlast a worker that is killed.
 */
final class VmSteps {
  private final NightlySettings settings;
  private final NightlyHost host;
  private final StoreConnection store;
  private final RunRecorder recorder;
  private final BooleanSupplier isCancelled;
  private final boolean isManual;
  private final Map<Vm, Step> steps = new LinkedHashMap<>();
  private final List<Vm> active = new ArrayList<>();
  private final AtomicBoolean hasFoundDamage = new AtomicBoolean();

  /** A cancelled attempt has stored nothing, and leaves the VM's status unchanged. */
  private record Attempt(BackupOutcome outcome, boolean isCancelled) {}

  /**
   * Plans a step for each VM.
   *
   * @param isCancelled whether a signal has stopped the run
   */
  VmSteps(
      List<Vm> vms,
      NightlySettings settings,
      NightlyHost host,
      StoreConnection store,
      RunRecorder recorder,
      BooleanSupplier isCancelled) {
    this.isCancelled = isCancelled;
    this.settings = settings;
    this.host = host;
    this.store = store;
    this.recorder = recorder;
    this.isManual = recorder.isPartial() || host.isStartedByHand();
    for (Vm vm : vms) {
      String kept = recorder.isPartial() ? "all" : settings.retentionText(vm);
      steps.put(vm, recorder.add("backup " + vm.name(), vm, kept));
    }
  }

  void run() {
    // VMs whose names reduce to the same image name must choose their images in turn.
    Map<String, List<Vm>> queues = new LinkedHashMap<>();
    for (Vm vm : steps.keySet()) {
      queues.computeIfAbsent(ImageName.plain(vm), _ -> new ArrayList<>()).add(vm);
    }
    Queue<List<Vm>> waiting = new ConcurrentLinkedQueue<>(queues.values());
    int jobs = settings.general().jobs();
    CountDownLatch allStarted = new CountDownLatch(1);
    try (ExecutorService pool = Threads.start("vm", jobs + 1)) {
      for (int i = 0; i < jobs; i++) {
        pool.execute(() -> {
          try {
            work(waiting);
          } finally {
            allStarted.countDown();
          }
        });
      }
      pool.execute(() -> addWorkerIfSlow(waiting, allStarted));
    }
  }

  /** Adds a worker once a single VM has taken a quarter of the job's time. */
  private void addWorkerIfSlow(Queue<List<Vm>> waiting, CountDownLatch allStarted) {
    long quarterMillis = settings.general().timeout().toMillis() / 4;
    try {
      while (!allStarted.await(quarterMillis / 16 + 1, TimeUnit.MILLISECONDS)) {
        if (recorder.snapshot().steps().stream()
            .filter(step -> step.vm() != null && step.outcome() == NightlyStep.Outcome.RUNNING)
            .anyMatch(step -> step.millis() > quarterMillis)) {
          if (Budget.spareProcesses() > 0) {
            work(waiting);
          }
          return;
        }
      }
    } catch (InterruptedException e) {
      // The job is stopping.
    }
  }

  private void work(Queue<List<Vm>> waiting) {
    try (BackupWorker worker = host.newWorker()) {
      for (List<Vm> vms = waiting.poll(); vms != null; vms = waiting.poll()) {
        vms.forEach(vm -> runStep(worker, vm));
      }
    }
  }

  private void runStep(BackupWorker worker, Vm vm) {
    Step step = steps.get(vm);
    if (step != null && !Thread.currentThread().isInterrupted()) {
      setActive(vm, true);
      step.run(_ -> backUp(worker, vm, step));
      setActive(vm, false);
      recorder.update(store);
    }
  }

  private synchronized void setActive(Vm vm, boolean isActive) {
    active.remove(vm);
    if (isActive) {
      active.add(vm);
    }
    host.setActive(List.copyOf(active));
  }

  private void backUp(BackupWorker worker, Vm vm, Step step) {
    recorder.update(store);
    long start = System.nanoTime();
    Attempt attempt = withHooks(worker, vm, step);
    BackupOutcome outcome = attempt.outcome();
    JobGaps gaps = new JobGaps(settings, host.acceptedGaps());
    outcome = outcome.withGaps(gaps.of(vm, outcome.gaps(), outcome.result() != null));
    if (!attempt.isCancelled()) {
      outcome = recorded(outcome, (System.nanoTime() - start) / 1_000_000, step);
    }
    switch (outcome.kind()) {
      case BACKED_UP -> {}
      case SKIPPED, GONE -> {
        if (recorder.isPartial()) {
          step.fail("no backup was made: " + outcome.whySkipped().replaceFirst("^skipped: ", ""));
        } else {
          step.skip(outcome.whySkipped());
        }
      }
      case FAILED -> step.fail(String.valueOf(outcome.error()));
    }
    step.addGaps(outcome.gaps());
    if (outcome.foundDamage() && !hasFoundDamage.getAndSet(true)) {
      reportDamage(vm);
    }
  }

  private Attempt withHooks(BackupWorker worker, Vm vm, Step step) {
    BackupHooks hooks = hooks(settings, vm, step);
    if (!(hooks.pre() + hooks.post()).isEmpty() && isGone(vm)) {
      BackupOutcome gone = BackupOutcome.gone(vm, host.name(), "");
      step.out(MessageLine.safe(vm.name() + ": " + gone.whySkipped()));
      return new Attempt(gone, false);
    }
    BackupOutcome outcome;
    try {
      hooks.before(vm);
      outcome = worker.backUp(task(vm), step::out, step::err, step::progress);
    } catch (IOException e) {
      outcome = BackupOutcome.failed(vm, host.name(), message(e));
    }
    boolean wasCancelled = isCancelled.getAsBoolean() && !outcome.foundDamage();
    if (wasCancelled) {
      outcome = outcome.cancelled();
    }
    try {
      hooks.after(vm, outcome.kind());
      return new Attempt(outcome, wasCancelled && outcome.result() == null);
    } catch (IOException e) {
      return new Attempt(outcome.withError(message(e)), false);
    }
  }

  /** The backup of a single VM removes nothing: the user may be about to roll that VM back. */
  private BackupTask task(Vm vm) {
    return new StepCommands(settings, host)
        .backup(vm, recorder.isPartial() ? Retention.NOTHING : settings.retention(vm), isManual);
  }

  /** The hooks of a VM that has ended since the job began would probably fail. */
  private boolean isGone(Vm vm) {
    try {
      return host.vms().stream().noneMatch(each -> each.is(vm.uuid()));
    } catch (IOException e) {
      return false; // the backup reports that
    }
  }

  private String message(IOException e) {
    return settings.withoutSecrets(Failure.of(e).message());
  }

  static BackupHooks hooks(NightlySettings settings, Vm vm, Step step) {
    return new BackupHooks(
        settings.of(vm).preCommand(),
        settings.of(vm).postCommand(),
        settings.of(vm).hookTimeout(),
        settings.environment(),
        step::err);
  }

  /** Records the outcome even if the job is stopping. */
  private BackupOutcome recorded(BackupOutcome outcome, long millis, Step step) {
    boolean isInterrupted = Thread.interrupted();
    try {
      return store.call(library -> {
        BackupRecorder.record(library, outcome, millis);
        return outcome;
      });
    } catch (IOException e) {
      if (outcome.kind() != BackupOutcome.Kind.BACKED_UP) {
        step.note(outcome.vm().name() + ": cannot record the result: " + message(e));
      }
      return BackupRecorder.notRecorded(outcome, e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Damage has a step of its own, because the backup that has found it may be intact. */
  private void reportDamage(Vm vm) {
    String why =
        "the backup of %s found damage in the store: check its disk, then run 'intarsia verify' and 'intarsia repair'"
            .formatted(vm.name());
    Step step = recorder.add("damage");
    step.note(why);
    step.failQuietly(why, ExitStatus.DAMAGE_FOUND);
  }
}
