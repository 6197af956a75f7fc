package io.intarsia.backup.take;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which disks of a VM are read in full and why, and which get the next checkpoint. */
final class DiskPlan {
  private final HeldVm held;
  private final @Nullable LastBackup last;
  private final String checkpoint;
  private final List<VmDisk> tracked = new ArrayList<>();
  private final Map<String, String> inFull = new HashMap<>();

  /**
   * @param hasCheckpoint whether libvirt knows the checkpoint of the last backup
   * @param checkpoint name of the next one
   * @param withoutCheckpoints why the VM is to have none; null if it may
   */
  DiskPlan(
      HeldVm held,
      @Nullable LastBackup last,
      boolean hasCheckpoint,
      String checkpoint,
      @Nullable String withoutCheckpoints)
      throws IOException {
    this.held = held;
    this.last = last;
    this.checkpoint = checkpoint;
    for (VmDisk disk : held.disks()) {
      String reason = withoutCheckpoints == null ? disk.withoutBitmaps() : withoutCheckpoints;
      if (reason == null) {
        tracked.add(disk);
        reason = last == null ? "this is the first backup" : last.whyNot(disk, hasCheckpoint);
      }
      if (reason != null) {
        readInFull(disk, reason);
      }
    }
  }

  /** Name of the checkpoint that tells what has changed. */
  String since() {
    return last == null ? "" : last.machine().checkpoint();
  }

  /** Name of the next checkpoint; empty where there will be none. */
  String checkpoint() {
    return tracked.isEmpty() ? "" : checkpoint;
  }

  /** The disks of the next checkpoint. */
  List<VmDisk> tracked() {
    return List.copyOf(tracked);
  }

  /** Null where only what has changed is read. */
  @Nullable String whyInFull(VmDisk disk) {
    return inFull.get(disk.target());
  }

  /** The disks of which only changes are read. */
  List<VmDisk> incremental() {
    return held.disks().stream().filter(disk -> whyInFull(disk) == null).toList();
  }

  void readInFull(VmDisk disk, String reason) {
    inFull.putIfAbsent(disk.target(), reason);
  }

  /**
   * Asks for less after libvirt has refused a job: no changes of the disk that it names, then none
   * of any disk, then no next checkpoint.
   *
   * @return false where nothing is left to give up
   */
  boolean giveUpSome(String refusal) {
    for (VmDisk disk : incremental()) {
      if (refusal.contains("bitmap") && refusal.contains("'" + held.target(disk) + "'")) {
        readInFull(disk, "its bitmap was lost, as after a crash of the VM or the host");
        return true;
      }
    }
    if (!incremental().isEmpty()) {
      incremental().forEach(disk -> readInFull(disk, refusal));
      return true;
    }
    if (tracked.isEmpty()) {
      return false;
    }
    tracked.forEach(disk -> inFull.put(disk.target(), "it takes no checkpoint: " + refusal));
    tracked.clear();
    return true;
  }
}
