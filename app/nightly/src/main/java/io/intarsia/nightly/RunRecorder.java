package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.JobProcess;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.StorePolicies;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a run, and records them in the store. Thread-safe. */
final class RunRecorder {
  private final String id = UUID.randomUUID().toString().substring(0, 8);
  private final String process = JobProcess.current();
  private final Instant started = now();
  private final List<Step> steps = new CopyOnWriteArrayList<>();
  private final NightlySettings settings;
  private final String host;
  private final JobOutput output;
  private final boolean isPartial;
  private final List<NightlyRun.Setting> cockpit;
  private final @Nullable Instant next;
  private volatile State state = State.RUNNING;
  private volatile boolean wasRecorded;
  private volatile boolean hasFailed;
  private volatile List<Vm> vms = List.of();
  private volatile @Nullable StorePolicies policies;
  private volatile @Nullable StoreConnection policiesSource;

  /**
   * @param isPartial such a run records only its progress, so that the whole job's result stands
   */
  RunRecorder(NightlySettings settings, NightlyHost host, JobOutput output, boolean isPartial) {
    this.isPartial = isPartial;
    this.cockpit = CockpitPage.settings(host.name());
    this.settings = settings;
    this.host = host.name();
    boolean hasTimer = settings.job().equals(NightlyRun.DEFAULT_JOB) || SystemdTimer.isItsService();
    this.next = hasTimer ? host.nextRun() : null;
    this.output = output;
  }

  boolean isPartial() {
    return isPartial;
  }

  /** Only for the job's own report. The store dates the record by its clock. */
  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  /** From now on, the run also records the policies that these VMs bring from other hosts. */
  void setVms(List<Vm> included) {
    vms = included;
  }

  Step add(String name) {
    return add(name, null, null);
  }

  Step add(String name, @Nullable Vm vm, @Nullable String retention) {
    Step step = new Step(name, vm, retention, output);
    steps.add(step);
    return step;
  }

  /**
   * @param result {@code SUCCEEDED} stands unless a step has failed, or fails later
   */
  void end(State result) {
    state = result;
  }

  NightlyRun snapshot() {
    State now = state;
    List<NightlyStep> all =
        steps.stream()
            .map(step -> step.snapshot(settings::withoutSecrets))
            .map(step -> now == State.RUNNING ? step : step.abandoned())
            .toList();
    boolean hasFailure = all.stream().anyMatch(step -> step.outcome() == Outcome.FAILED);
    State result = now == State.SUCCEEDED && hasFailure ? State.FAILED : now;
    List<NightlyRun.Setting> inForce = new ArrayList<>(settings.inForce(false));
    inForce.addAll(cockpit);
    StorePolicies found = policies;
    if (found != null) {
      inForce.addAll(found.toRecord(vms));
    }
    return new NightlyRun(id, host, process, started, now(), result, next, inForce, all);
  }

  /**
   * 3 if any step has found damage, and 1 after any other failure. The {@link #gaps} do not count.
   */
  int exitStatus() {
    if (steps.stream().anyMatch(step -> step.status() == ExitStatus.DAMAGE_FOUND)) {
      return ExitStatus.DAMAGE_FOUND;
    }
    return snapshot().state().isFailure() ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  List<Gap> gaps() {
    return steps.stream().flatMap(step -> step.gaps().stream()).toList();
  }

  /** The progress of the running steps that report any. */
  List<String> progress() {
    return steps.stream()
        .filter(step -> step.outcome() == Outcome.RUNNING)
        .map(Step::message)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  void record(StoreConnection store) throws IOException {
    if (isPartial) {
      return;
    }
    InheritedRetention inheritance = new InheritedRetention(settings, host);
    store.call(library -> {
      // The record replaces the previous run's. A hook may have mounted another store meanwhile.
      if (!store.equals(policiesSource)) {
        policies = inheritance.policies(inheritance.lastRuns(library.backups()));
        policiesSource = store;
      }
      library.backups().recordRun(snapshot());
      return true;
    });
    inheritance.end();
    wasRecorded = true;
    hasFailed = false;
  }

  void recordProgress(StoreConnection store) {
    try {
      store.call(library -> {
        library.backups().recordProgress(snapshot());
        return true;
      });
    } catch (IOException e) {
      // Only the web UI misses it.
      DebugLog.ignored("cannot record the progress", e);
    }
  }

  /** Whether the store has a record of this run. */
  boolean wasRecorded() {
    return wasRecorded;
  }

  /** Records the run between two steps. After a failure, only the heartbeat tries again. */
  void update(StoreConnection store) {
    if (!hasFailed) {
      beat(store);
    }
  }

  /** The backups continue even if the store is full. */
  void beat(StoreConnection store) {
    if (isPartial) {
      recordProgress(store);
      return;
    }
    try {
      record(store);
    } catch (InterruptedIOException e) {
      // The job is ending, and records itself once more.
    } catch (IOException e) {
      DebugLog.ignored("cannot record the run's progress", e);
      if (!hasFailed) {
        output.note("cannot record this run in the store: " + Failure.of(e).message());
      }
      hasFailed = true;
    }
  }
}
