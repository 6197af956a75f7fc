package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * libvirt's backup job in pull mode: all disks of a VM as they were at one moment, served by NBD.
 * QEMU keeps in scratch files what the guest overwrites meanwhile.
 */
final class BackupJob implements AutoCloseable {
  private static final String BITMAP = "intarsia-changes";

  private final HeldVm held;
  private final Checkpoints checkpoints;
  private final DiskPlan plan;
  private final @Nullable Path scratch;
  private final List<RemoteDisk> opened = new ArrayList<>();

  /**
   * @param scratch directory of the scratch files; null for that of each disk
   */
  BackupJob(HeldVm held, Checkpoints checkpoints, DiskPlan plan, @Nullable Path scratch) {
    this.held = held;
    this.checkpoints = checkpoints;
    this.plan = plan;
    this.scratch = scratch;
  }

  /** Begins the job. The plan gives up what libvirt refuses. */
  void begin() throws IOException {
    held.guard().deleteInTheEnd(plan.checkpoint());
    while (true) {
      deleteScratchFiles();
      try {
        beginAsPlanned();
        return;
      } catch (LibvirtException e) {
        if (!plan.giveUpSome(String.valueOf(e.getMessage()))) {
          throw e;
        }
      }
    }
  }

  private void beginAsPlanned() throws IOException {
    List<String> words = new ArrayList<>(List.of("backup-begin", held.uuid(), Virsh.DOCUMENT));
    Path file = Files.createTempFile("intarsia-checkpoint", ".xml");
    try {
      if (!plan.tracked().isEmpty()) {
        Files.writeString(file, checkpoints.document(plan.checkpoint(), plan.tracked()).toString());
        words.add(file.toString());
      }
      held.virsh().send(document().toString(), words.toArray(String[]::new));
    } finally {
      Files.delete(file);
    }
  }

  private Xml document() {
    Xml backup = Xml.create("domainbackup").set("mode", "pull");
    backup.add("server").set("transport", "unix").set("socket", socket().toString());
    Xml disks = backup.add("disks");
    for (VmDisk disk : held.disks()) {
      Xml each = disks.add("disk").set("name", held.target(disk)).set("backup", "yes");
      each.set("type", "file").set("exportname", held.target(disk));
      each.add("scratch").set("file", scratchFile(disk).toString());
      if (plan.whyInFull(disk) == null) {
        each.set("backupmode", "incremental").set("incremental", plan.since());
        each.set("exportbitmap", BITMAP + "-" + held.target(disk));
      }
    }
    return backup;
  }

  private Path socket() {
    return held.directory().resolve(Guard.SOCKET);
  }

  private Path scratchFile(VmDisk disk) {
    String name = "intarsia-" + held.vm().uuid() + "-" + disk.target() + ".scratch";
    Path file = disk.file();
    if (scratch != null) {
      return scratch.toAbsolutePath().resolve(name);
    }
    return file == null ? held.directory().resolve(name) : file.resolveSibling(name);
  }

  /** libvirt leaves them where it could not end a job itself. */
  private void deleteScratchFiles() throws IOException {
    for (VmDisk disk : held.disks()) {
      Files.deleteIfExists(scratchFile(disk));
    }
  }

  /** Opens a disk, or what has changed on it where the plan says so. It is closed with the job. */
  RemoteDisk open(VmDisk disk) throws IOException {
    String target = held.target(disk);
    NbdAddress address = new NbdAddress(null, 0, socket(), target, false, null);
    opened.add(
        RemoteDisk.openSnapshot(
            address, plan.whyInFull(disk) == null ? BITMAP + "-" + target : null));
    return opened.getLast();
  }

  @Override
  public void close() throws IOException {
    for (RemoteDisk disk : opened) {
      disk.close();
    }
    held.guard().endJob();
    deleteScratchFiles();
  }
}
