package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the VMs that go without backups although no step fails: those that have vanished from
 * libvirt, and those that are skipped.
 */
final class RecentBackups {
  /**
   * @param isOverdue whether it has lasted long enough to fail the job; otherwise it is a warning
   */
  record Finding(String vm, String text, boolean isOverdue) {}

  private final NightlySettings settings;
  private final NightlyHost host;
  private final StoreConnection store;
  private final List<Vm> listed;

  /**
   * @param listed the VMs that libvirt had when the job began
   */
  RecentBackups(
      NightlySettings settings, NightlyHost host, StoreConnection store, List<Vm> listed) {
    this.settings = settings;
    this.host = host;
    this.store = store;
    this.listed = listed;
  }

  /** Once a transient VM has ended, nothing else distinguishes it from a VM that was lost. */
  void rememberTransientVms(Step step) {
    try {
      HostState state = new HostState(settings);
      Set<String> uuids = new HashSet<>(state.transientVms());
      if (!uuids.isEmpty()) {
        uuids.retainAll(statuses().stream().map(BackupStatus::uuid).toList());
      }
      listed.forEach(vm -> uuids.remove(vm.uuid()));
      uuids.addAll(host.transientVms());
      state.setTransientVms(uuids);
    } catch (IOException e) {
      step.note("cannot remember which VMs are transient: " + Failure.of(e).message());
    }
  }

  /** Adds a step for each finding. */
  void check(RunRecorder recorder) {
    NightlyRun run = recorder.snapshot();
    List<Vm> skipped = listed.stream().filter(vm -> wasSkipped(run, vm)).toList();
    try {
      for (Finding finding : find(skipped)) {
        Step step = recorder.add("check " + finding.vm());
        if (finding.isOverdue()) {
          step.fail(finding.text());
        } else {
          step.note(finding.vm() + ": " + finding.text());
          step.skip(finding.text());
        }
      }
    } catch (IOException e) {
      recorder.add("check").fail(Failure.of(e).message());
    }
  }

  private static boolean wasSkipped(NightlyRun run, Vm vm) {
    NightlyStep step = run.stepOf(vm.uuid());
    return step != null && step.outcome() == NightlyStep.Outcome.SKIPPED;
  }

  /**
   * @param skipped the listed VMs that had nothing to back up on this host
   */
  List<Finding> find(List<Vm> skipped) throws IOException {
    List<BackupStatus> all = statuses();
    Set<String> here = listed.stream().map(Vm::uuid).collect(Collectors.toSet());
    if (skipped.isEmpty() && all.stream().allMatch(each -> here.contains(each.uuid()))) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>();
    List<String> mayEnd = new HostState(settings).transientVms();
    HostVms vms = new HostVms(settings, HostVms.Libvirt.of(host, listed), dueTimes());
    for (VmLife vm : vms.lives(all, Map.of(), null)) {
      if (vm.stage() == VmLife.Stage.DELETED && vm.needsAttention()) {
        boolean isUnique = all.stream().filter(each -> each.vm().equals(vm.name())).count() == 1;
        String text =
            ("libvirt no longer has this VM, and %s. If it is gone for good, retire it in Cockpit, or run"
                    + " 'intarsia backups --forget %s' on the job's store")
                .formatted(lastBackup(vm), ShellQuoting.of(isUnique ? vm.name() : vm.uuid()));
        findings.add(new Finding(vm.name(), text, vm.isOverdue()));
      } else if (vm.isOverdue()
          && !mayEnd.contains(vm.uuid())
          && skipped.stream().anyMatch(each -> each.is(vm.uuid()))) {
        String text =
            "the VM is skipped, and %s; fix the cause, or set skip = true for it"
                .formatted(lastBackup(vm));
        findings.add(new Finding(vm.name(), text, true));
      }
    }
    return findings;
  }

  private DueTimes dueTimes() {
    DueTimes.History history = name -> store.call(library -> library.backups().runsOn(name));
    try {
      return new DueTimes(store.call(library -> library.backups().latestRuns()), history);
    } catch (IOException e) {
      DebugLog.ignored("cannot read the runs", e);
      return new DueTimes(List.of(), history);
    }
  }

  private List<BackupStatus> statuses() throws IOException {
    return store.call(library -> library.backups().list());
  }

  private static String lastBackup(VmLife vm) {
    BackupStatus.GoodBackup good = vm.status() == null ? null : vm.status().lastGood();
    return good == null
        ? "it has no good backup"
        : "its last good backup is from " + Times.withZone(good.time());
  }
}
