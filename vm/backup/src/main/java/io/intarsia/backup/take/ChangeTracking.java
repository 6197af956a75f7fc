package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what has changed on each disk since the last backup, and starts tracking changes for
 * the next one. The old bitmaps keep recording until {@link #commit}, so a failed backup loses
 * nothing.
 */
final class ChangeTracking {
  private final LockedVm vm;
  private final BackupHistory history;
  private final @Nullable LastBackup last;
  private final Policy policy;
  private final Consumer<String> warnings;
  private final Checkpoints checkpoints;
  private final Batch.Reply<DirtyBitmaps> query;
  private final String newCheckpoint;
  private final String newBitmap;
  private final Map<VmDisk, DiskPlan> plans = new HashMap<>();
  private final Map<VmDisk, DiskFiles> files = new HashMap<>();
  private final Map<VmDisk, String> backing = new HashMap<>();
  private final Map<VmDisk, String> oldBitmaps = new HashMap<>();
  private List<VmDisk> inNewCheckpoint;
  private List<VmDisk> withNewBitmap = List.of();
  private DirtyBitmaps bitmaps;
  private Set<String> existing = Set.of();

  /**
   * What a backup may do to a VM's checkpoints.
   *
   * @param existing the store's checkpoints that libvirt has a record of
   * @param mayWrite whether checkpoints may be deleted, which writes to the disks
   * @param mayCreate whether a checkpoint is to be created
   */
  record Policy(
      Tracking tracking,
      BitmapNames names,
      Batch.Reply<Set<String>> existing,
      boolean mayWrite,
      boolean mayCreate) {
    Policy readOnly() {
      return new Policy(tracking, names, existing, false, false);
    }
  }

  /**
   * @param batch takes the monitor queries of a running VM
   */
  ChangeTracking(
      LockedVm vm, BackupHistory history, Policy policy, Batch batch, Consumer<String> warnings) {
    this.vm = vm;
    this.history = history;
    this.last = history.last();
    this.policy = policy;
    this.warnings = warnings;
    this.checkpoints = new Checkpoints(vm, policy.names());
    this.newCheckpoint = policy.names().newCheckpoint();
    this.newBitmap = policy.names().newBitmap();
    this.inNewCheckpoint =
        vm.disks().stream()
            .filter(each -> policy.mayCreate() && each.supportsCheckpoints())
            .toList();
    this.bitmaps = DirtyBitmaps.none(vm);
    // A stopped VM's plan depends on the bitmaps of checkpoints, which start() may first delete.
    this.query =
        needsMonitor()
            ? DirtyBitmaps.query(vm, vm.isRunning() ? batch : new Batch(vm.virsh()))
            : () -> DirtyBitmaps.none(vm);
  }

  /** Must precede the job: the new bitmaps then cover slightly too much, never too little. */
  void start() throws IOException {
    existing = policy.existing().get();
    if (policy.mayWrite()) {
      checkpoints.keepOnly(oldCheckpoint(), existing);
    }
    try {
      bitmaps = query.get();
      planAll();
      List<VmDisk> tracked =
          vm.disks().stream().filter(d -> wantsBitmap(d) && bitmaps.canTrack(d)).toList();
      bitmaps.start(newBitmap, tracked, policy.names()::isBitmap, oldBitmaps);
      withNewBitmap = tracked;
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot track changes", e);
      warnings.accept("cannot track changes, so disks are read in full: " + e.getMessage());
      bitmaps = DirtyBitmaps.none(vm);
      oldBitmaps.clear();
      planAll();
    }
  }

  /** The monitor taints a VM, so it is left alone if checkpoints are enough. */
  private boolean needsMonitor() {
    return !vm.isRunning()
        || vm.disks().stream().anyMatch(this::wantsBitmap)
        || (last != null && last.hasDirtyBitmaps());
  }

  private boolean wantsBitmap(VmDisk disk) {
    return vm.isRunning()
        && policy.tracking() != Tracking.NONE
        && disk.whyUntrackable() == null
        && !inNewCheckpoint.contains(disk);
  }

  private void planAll() throws IOException {
    for (VmDisk disk : vm.disks()) {
      if (!vm.isRunning() && !(policy.mayWrite() && disk.supportsCheckpoints())) {
        DiskFiles chain =
            DiskFiles.of(vm.virsh(), vm.element(disk), bitmaps.topNode(disk).path("image"));
        files.put(disk, chain);
      }
      backing.put(disk, DiskFiles.backing(vm.virsh(), vm.element(disk)));
      plans.put(disk, choose(disk));
      if (plan(disk) instanceof DiskPlan.Bitmap(String name) && policy.names().isBitmap(name)) {
        oldBitmaps.put(disk, name);
      }
    }
  }

  private DiskPlan choose(VmDisk disk) {
    if (policy.tracking() == Tracking.NONE) {
      return new DiskPlan.Full("change tracking is turned off");
    }
    Set<String> ours = new HashSet<>(bitmaps.intact(disk));
    ours.removeIf(name -> !policy.names().isBitmap(name) && !policy.names().isCheckpoint(name));
    return DiskPlan.choose(
        history.previous(disk),
        new DiskPlan.Current(
            vm.isRunning(),
            disk.source(),
            disk.whyUntrackable(),
            fingerprint(disk),
            backing.getOrDefault(disk, ""),
            ours,
            existing));
  }

  private String fingerprint(VmDisk disk) {
    DiskFiles chain = files.get(disk);
    return chain == null ? "" : chain.fingerprint();
  }

  DiskPlan plan(VmDisk disk) {
    return Objects.requireNonNull(plans.get(disk));
  }

  DirtyBitmaps bitmaps() {
    return bitmaps;
  }

  /** The disks that build on the last backup. */
  List<VmDisk> incremental() {
    return vm.disks().stream().filter(disk -> plan(disk).buildsOnLast()).toList();
  }

  /** Lets overlays stand in for missing bitmaps. Call it as soon as the job has begun. */
  void planOverlays(LiveDisks live) throws IOException {
    live.readOverlays();
    for (VmDisk disk : vm.disks()) {
      if (policy.tracking() != Tracking.NONE && plan(disk) instanceof DiskPlan.Full full) {
        plans.put(disk, live.plan(disk, full, last));
      }
    }
  }

  void readInFull(VmDisk disk, String reason) {
    plans.put(disk, new DiskPlan.Full(reason));
  }

  /** The checkpoint for the job to create; null for none. */
  @Nullable Xml checkpointDocument() {
    return inNewCheckpoint.isEmpty()
        ? null
        : Checkpoints.document(newCheckpoint, inNewCheckpoint, vm::target);
  }

  /**
   * Falls back after libvirt has refused a job: first to a full read instead of the old checkpoint,
   * then to creating no checkpoint.
   *
   * @return false if there is no further fallback
   */
  boolean fallBack(LibvirtException refusal) {
    List<VmDisk> affected =
        vm.disks().stream().filter(disk -> plan(disk) instanceof DiskPlan.Checkpoint).toList();
    for (VmDisk disk : affected) {
      readInFull(disk, "the VM's checkpoint is unusable: " + refusal.getMessage());
    }
    if (affected.isEmpty() && !inNewCheckpoint.isEmpty()) {
      warnings.accept("cannot create a checkpoint: " + refusal.getMessage());
      inNewCheckpoint = List.of();
      return true;
    }
    return !affected.isEmpty();
  }

  private String oldCheckpoint() {
    return last == null ? "" : last.machine().checkpoint();
  }

  /** With {@code --checkpoint}, read-only disks keep the old one, which still covers all writes. */
  private boolean keepsOldCheckpoint(VmDisk disk) {
    StoredMachine.Disk stored = last == null ? null : last.previous(disk).disk();
    return policy.tracking() == Tracking.CHECKPOINT
        && !policy.mayWrite()
        && stored != null
        && stored.inCheckpoint()
        && incremental().contains(disk);
  }

  /** The checkpoint that the new version refers to; empty for none. */
  String checkpoint() {
    if (!inNewCheckpoint.isEmpty()) {
      return newCheckpoint;
    }
    return vm.disks().stream().anyMatch(this::keepsOldCheckpoint) ? oldCheckpoint() : "";
  }

  List<StoredMachine.Disk> storedDisks() {
    List<StoredMachine.Disk> stored = new ArrayList<>();
    for (VmDisk disk : vm.disks()) {
      stored.add(
          new StoredMachine.Disk(
              disk.target(),
              disk.source(),
              inNewCheckpoint.contains(disk) || keepsOldCheckpoint(disk),
              withNewBitmap.contains(disk) ? newBitmap : "",
              fingerprint(disk),
              backing.getOrDefault(disk, "")));
    }
    return stored;
  }

  /** A disk of a stopped VM whose files have changed since {@link #start}, or null. */
  @Nullable VmDisk modifiedMeanwhile() throws IOException {
    for (Map.Entry<VmDisk, DiskFiles> each : files.entrySet()) {
      if (each.getValue().wereModified()) {
        return each.getKey();
      }
    }
    return null;
  }

  /** Keeps the new checkpoint. Call it as soon as the version is stored. */
  void commit() throws IOException {
    if (!inNewCheckpoint.isEmpty()) {
      checkpoints.keep(newCheckpoint, inNewCheckpoint);
    }
  }

  /** Removes the previous backup's bitmaps and checkpoint, after {@link #commit} and the job. */
  void removeOld() throws IOException {
    bitmaps.remove(oldBitmaps);
    if (policy.mayWrite() && existing.contains(oldCheckpoint())) {
      checkpoints.delete(oldCheckpoint());
    }
  }
}
