package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import org.jspecify.annotations.Nullable;

/** What another job keeps, according to its recorded policy. */
final class OtherJob {
  final RecordedPolicy policy;
  private final NightlySettings settings;
  private final @Nullable NightlyRun localRun;

  /**
   * @param localRun the job's latest run if this installation made it; null for an inherited policy
   */
  OtherJob(RecordedPolicy policy, @Nullable NightlyRun localRun) {
    this.policy = policy;
    this.settings = policy.parse();
    this.localRun = localRun;
  }

  /**
   * On this host the settings decide, because the run may have failed before it listed the VMs. An
   * inherited policy also covers the backups that a VM had before it was skipped.
   */
  boolean appliesTo(Vm vm, String host) {
    boolean isLeftOut =
        settings.isOn(Key.SKIP, vm) && (localRun != null || settings.isOn(Key.SKIP));
    return policy.vms().contains(vm.uuid()) || (policy.host().equals(host) && !isLeftOut);
  }

  Kept kept(Vm vm) {
    NightlyStep step = localRun == null ? null : localRun.stepOf(vm.uuid());
    // The job's settings know a renamed VM by the name that it had then.
    String name = step == null ? vm.name() : step.name().replaceFirst("^backup ", "");
    return settings.ownKept(new Vm(vm.uuid(), name));
  }

  Kept pushed() {
    return settings.ownPushed();
  }
}
