package io.intarsia.nightly;

import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.ShellQuoting;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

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
    List<Finding> findings = new ArrayList<>();
    List<BackupStatus> all = statuses();
    List<String> mayEnd = new HostState(settings).transientVms();
    for (Vm vm : skipped) {
      List<BackupStatus> own = all.stream().filter(each -> vm.is(each.uuid())).toList();
      if (!own.isEmpty()
          && !mayEnd.contains(vm.uuid())
          && own.stream().allMatch(each -> isOverdue(each, vm))) {
        String text =
            "the VM is skipped, and %s; fix the cause, or set skip = true for it"
                .formatted(lastBackup(own.getFirst()));
        findings.add(new Finding(vm.name(), text, true));
      }
    }
    List<BackupStatus> absent =
        all.stream()
            .filter(each -> listed.stream().noneMatch(vm -> vm.is(each.uuid())))
            .filter(each -> !mayEnd.contains(each.uuid()))
            .toList();
    String here = absent.isEmpty() ? "" : host.libvirtHostname();
    for (BackupStatus status : absent) {
      Vm vm = new Vm(status.uuid(), status.vm());
      if (OtherHost.isSame(status.host(), here) && !settings.of(vm).skip()) {
        boolean isUnique = all.stream().filter(each -> each.vm().equals(vm.name())).count() == 1;
        String text =
            ("libvirt no longer has this VM, and %s. If it is gone for good, run 'intarsia backups"
                    + " --forget %s' on the job's store")
                .formatted(lastBackup(status), ShellQuoting.of(isUnique ? vm.name() : vm.uuid()));
        findings.add(new Finding(vm.name(), text, isOverdue(status, vm)));
      }
    }
    return findings;
  }

  private List<BackupStatus> statuses() throws IOException {
    return store.call(library -> library.backups().list());
  }

  /** Skipping a VM does not renew the time of its latest attempt. */
  private boolean isOverdue(BackupStatus status, Vm vm) {
    BackupStatus.GoodBackup good = status.lastGood();
    Instant now = Objects.requireNonNullElseGet(status.listed(), Instant::now);
    Instant since = good == null ? status.tried() : good.time();
    return status.isDatedInFuture() || since.isBefore(now.minus(settings.of(vm).maxAge()));
  }

  private static String lastBackup(BackupStatus status) {
    BackupStatus.GoodBackup good = status.lastGood();
    return good == null
        ? "it has no good backup"
        : "its last good backup is from " + Times.withZone(good.time());
  }
}
