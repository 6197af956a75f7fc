package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.BackupResult.Consistency;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores all disks of a VM as they are at one moment, with its definition, as one version. */
public record VmBackup(Library library, Virsh virsh, BackupRequest request, Progress progress) {

  /**
   * Backs the VM up.
   *
   * @return null where it has no disk to store
   * @throws LibraryException when no version was made
   */
  public @Nullable BackupResult run() throws IOException {
    Vm vm = request.vm();
    Xml state = Xml.parse(virsh.run("dumpxml", vm.uuid()));
    List<VmDisk> disks = disks(state);
    if (disks.isEmpty()) {
      return null;
    }
    try (HeldVm held = HeldVm.take(virsh, vm, state, disks)) {
      requireNoJob(held);
      return store(held, state);
    }
  }

  /** Else the guest would stay frozen while libvirt waits for that job. */
  private void requireNoJob(HeldVm held) throws IOException {
    try {
      if (!virsh.run("domjobinfo", held.uuid()).matches("Job type: +None")) {
        throw new LibraryException(
            "the VM has another job, such as a migration or a backup of another tool;"
                + " 'virsh domjobinfo' shows it");
      }
    } catch (LibvirtException e) {
      throw String.valueOf(e.getMessage()).contains("backup job data missing")
          ? new LibraryException(
              "libvirt's daemon died while it began a backup, and cannot end that job; shut the VM"
                  + " down, restart the daemon, and start the VM",
              e)
          : e;
    }
  }

  private List<VmDisk> disks(Xml state) throws IOException {
    List<VmDisk> all = VmDisk.of(virsh, state);
    List<String> targets = all.stream().map(VmDisk::target).toList();
    for (String excluded : request.excluded()) {
      if (!targets.contains(excluded)) {
        progress.note(request.vm().name() + " has no disk " + excluded + ", only " + targets);
      }
    }
    return all.stream().filter(disk -> !request.excluded().contains(disk.target())).toList();
  }

  private BackupResult store(HeldVm held, Xml state) throws IOException {
    LastBackup last = LastBackup.find(library, request.image(), request.vm());
    Checkpoints checkpoints = new Checkpoints(held, library.backups().storeId());
    boolean hasCheckpoint = checkpoints.keepOnly(last == null ? "" : last.machine().checkpoint());
    DiskPlan plan =
        new DiskPlan(held, last, hasCheckpoint, checkpoints.newName(), withoutCheckpoints());
    BackupResult result = null;
    try {
      try (BackupJob job = new BackupJob(held, checkpoints, plan, request.scratch())) {
        Consistency consistency = begin(job, held, state);
        result =
            new JobCheckIn(library, held, job, plan, last, progress)
                .run(request.image(), machine(held, plan), consistency);
        if (!plan.checkpoint().isEmpty()) {
          checkpoints.keep(plan.checkpoint(), plan.tracked());
        }
      }
      if (hasCheckpoint) {
        checkpoints.delete(plan.since());
      }
      return result;
    } catch (IOException e) {
      if (result == null) {
        throw hasStopped(held) ? new LibraryException("the VM stopped during its backup", e) : e;
      }
      return result.withError(e.getMessage());
    }
  }

  private static boolean hasStopped(HeldVm held) {
    return held.standIn() == null && Files.notExists(held.directory());
  }

  /** QEMU refuses to go back to a snapshot inside a disk that has a bitmap, and ends. */
  private @Nullable String withoutCheckpoints() throws IOException {
    if (!request.checkpoints()) {
      return "checkpoints are switched off";
    }
    return virsh.lines("snapshot-list", request.vm().uuid(), "--internal", "--name").isEmpty()
        ? null
        : "the VM has internal snapshots, and could not go back to them with a checkpoint";
  }

  /** Begins the job, with frozen file systems where the guest has an agent. */
  private Consistency begin(BackupJob job, HeldVm held, Xml state) throws IOException {
    if (held.standIn() != null || !hasAgent(state)) {
      job.begin();
      return held.standIn() != null ? Consistency.OFF : Consistency.CRASH;
    }
    held.guard().frozen(true);
    boolean isFrozen = agent("domfsfreeze", "its file systems were not frozen");
    try {
      job.begin();
    } finally {
      held.guard().frozen(!agent("domfsthaw", "its file systems may still be frozen"));
    }
    return isFrozen ? Consistency.FROZEN : Consistency.CRASH;
  }

  private boolean hasAgent(Xml state) throws IOException {
    return state.all("devices/channel/target").stream()
            .anyMatch(target ->
                target.get("name").equals("org.qemu.guest_agent.0")
                    && target.get("state").equals("connected"))
        && virsh.run("domstate", request.vm().uuid()).equals("running");
  }

  private boolean agent(String command, String otherwise) throws IOException {
    try {
      virsh.run(command, request.vm().uuid());
      return true;
    } catch (LibvirtException e) {
      progress.note(request.vm().name() + ": " + otherwise + ": " + e.getMessage());
      return false;
    }
  }

  private StoredMachine machine(HeldVm held, DiskPlan plan) throws IOException {
    String form = held.standIn() == null ? "--migratable" : "--inactive";
    String definition = virsh.run("dumpxml", form, "--security-info", request.vm().uuid());
    List<StoredMachine.Disk> disks = new ArrayList<>();
    for (VmDisk disk : held.disks()) {
      disks.add(
          new StoredMachine.Disk(disk.target(), disk.source(), plan.tracked().contains(disk)));
    }
    Directories directories = new Directories(virsh.uri(), System.getenv());
    return new StoredMachine(
        definition,
        plan.checkpoint(),
        disks,
        Firmware.variables(Xml.parse(definition), directories, progress));
  }
}
