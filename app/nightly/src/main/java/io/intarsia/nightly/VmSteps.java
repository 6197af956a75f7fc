package io.intarsia.nightly;

import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.process.BackupHooks;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;

/** Backs up the VMs. The job runs their hooks itself, so that they outlast a killed backup. */
public final class VmSteps {
  /** The status of {@code backup}, as a step, if it had nothing to back up on this host. */
  public static final int SKIPPED = 4;

  /** The status of {@code backup}, as a step, if it has recorded its failure in the store. */
  public static final int FAILURE_RECORDED = 6;

  private final NightlySettings settings;
  private final NightlyHost host;
  private final StoreConnection store;
  private final RunRecorder recorder;
  private final Map<Vm, Step> steps = new LinkedHashMap<>();
  private final List<Vm> active = new ArrayList<>();

  /** Plans a step for each VM that is not to be skipped. */
  VmSteps(
      List<Vm> vms,
      NightlySettings settings,
      NightlyHost host,
      StoreConnection store,
      RunRecorder recorder) {
    this.settings = settings;
    this.host = host;
    this.store = store;
    this.recorder = recorder;
    for (Vm vm : vms) {
      if (!settings.isOn(Key.SKIP, vm)) {
        steps.put(vm, recorder.add("backup " + vm.name(), vm, settings.retentionText(vm)));
      }
    }
  }

  void run() {
    // VMs whose names reduce to the same image name must choose their images in turn.
    Map<String, List<Vm>> queues = new LinkedHashMap<>();
    for (Vm vm : steps.keySet()) {
      queues.computeIfAbsent(ImageName.plain(vm), _ -> new ArrayList<>()).add(vm);
    }
    try (ExecutorService pool = Threads.start("vm", Integer.parseInt(settings.get(Key.JOBS)))) {
      queues.values().forEach(queue -> pool.execute(() -> queue.forEach(this::backUp)));
    }
  }

  private void backUp(Vm vm) {
    Step step = steps.get(vm);
    if (step != null && !Thread.currentThread().isInterrupted()) {
      setActive(vm, true);
      step.run(_ -> backUp(vm, step));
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

  private void backUp(Vm vm, Step step) {
    recorder.update(store);
    BackupHooks hooks = hooks(settings, vm, step);
    boolean isRecorded = false;
    try {
      hooks.before(vm);
      isRecorded = runBackup(vm, step);
    } catch (IOException e) {
      step.fail(Failure.of(e).message());
    }
    try {
      Outcome outcome = step.outcome();
      hooks.after(
          vm, outcome == Outcome.FAILED ? "failed" : outcome == Outcome.SKIPPED ? "skipped" : "ok");
    } catch (IOException e) {
      step.fail(Failure.of(e).message());
      isRecorded = false;
    }
    if (step.outcome() == Outcome.FAILED && !isRecorded) {
      reportFailure(vm, step);
    }
  }

  static BackupHooks hooks(NightlySettings settings, Vm vm, Step step) {
    return new BackupHooks(
        settings.get(Key.PRE_COMMAND, vm),
        settings.get(Key.POST_COMMAND, vm),
        settings.duration(Key.HOOK_TIMEOUT, vm),
        settings.environment(),
        step::err);
  }

  /** Returns whether the command has recorded a failure. */
  private boolean runBackup(Vm vm, Step step) throws IOException {
    StepCommands commands = new StepCommands(settings, host);
    List<String> words = commands.backup(vm);
    int status = commands.run(step, words);
    if (status == SKIPPED) {
      String warning = step.takeLastError();
      step.skip(warning.isEmpty() ? "no disk to back up" : warning);
    } else if (status != ExitStatus.DONE) {
      StepCommands.fail(step, words, status);
    }
    return status == FAILURE_RECORDED;
  }

  private void reportFailure(Vm vm, Step step) {
    boolean isInterrupted = Thread.interrupted();
    String error = settings.withoutSecrets(step.message());
    try {
      store.call(library -> {
        String image = ImageName.of(library, vm);
        library
            .backups()
            .report(new BackupAttempt(vm.name(), vm.uuid(), host.name(), image, null, error));
        return true;
      });
    } catch (IOException e) {
      step.note(vm.name() + ": cannot record the failure: " + Failure.of(e).message());
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
