package io.intarsia.nightly;

import io.intarsia.backup.take.SharedDisk;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.nightly.settings.JobSettings;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.OtherJobs;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Checks the settings against libvirt and the store. */
record SettingsCheck(NightlySettings settings, NightlyHost host, StoreConnection store) {

  /** Compares the settings with the host's VMs. */
  VmTables run(List<Vm> vms) {
    VmTables tables = new VmTables(settings, vms, listed(), store);
    tables.check();
    for (Vm vm : vms) {
      if (!settings.of(vm).skip() && !settings.of(vm).excludedDisks().isEmpty()) {
        try {
          settings.checkExcludedDisks(vm, host.diskTargets(vm));
        } catch (IOException e) {
          DebugLog.ignored("cannot list a VM's disks", e);
          // The VM's backup reports that libvirt cannot describe it.
        }
      }
    }
    return tables;
  }

  /** Makes retention keep what the store's recorded policies keep. */
  void respectOtherJobs(List<Vm> defined) {
    InheritedRetention inheritance = new InheritedRetention(settings, host.name());
    List<Vm> vms = inheritance.expectedVms(defined, defined.isEmpty() ? listed() : List.of());
    try {
      OtherJobs jobs = inheritance.otherJobs(store, vms);
      settings.respect(jobs);
      jobs.warnings(vms).forEach(settings::addWarning);
      inheritance.warnings(jobs, vms).forEach(settings::addWarning);
    } catch (IOException e) {
      settings.addProblem("cannot read what other jobs keep: " + Failure.of(e).message());
    }
  }

  /** Whether the store has no VM backups yet. */
  boolean isFirstUse() {
    try {
      return store.call(library -> library.backups().list()).isEmpty();
    } catch (IOException e) {
      return false; // the backups report that
    }
  }

  void warnOfSharedDisk(List<Vm> vms, Consumer<String> warnings) {
    String warning = store.hasTimedOut() ? null : host.sharedDisk(vms);
    if (warning != null) {
      warnings.accept(warning + "; " + sharedDiskRemedy(settings));
    }
  }

  static String sharedDiskRemedy(NightlySettings settings) {
    JobSettings job = settings.general();
    return job.push().destinations().isEmpty() && job.mirror().destinations().isEmpty()
        ? SharedDisk.REMEDY
        : "move the store to another disk, unless one of its copies is already on one";
  }

  List<BackupStatus> listed() {
    try {
      return store.call(it -> StoredBackups.listBriefly(it.backups()));
    } catch (IOException e) {
      DebugLog.ignored("cannot list the VMs of other hosts", e);
      return List.of(); // the others' settings then count as wrong, which only suspends retention
    }
  }
}
