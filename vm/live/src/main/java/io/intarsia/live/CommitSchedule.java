package io.intarsia.live;

import io.intarsia.live.overlay.OverlayFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when live images are due, from this process's memory and this host's files alone. */
final class CommitSchedule {
  /** How often to look for writes that other processes have left. */
  private static final Duration SCAN = Duration.ofMinutes(1);

  /** A VM closes its disks one by one, so a disk has left once two polls have missed it. */
  private static final int POLLS_TO_LEAVE = 2;

  private final LiveImages images;
  private final LiveDirectory directory;
  private final CommitJobs jobs;
  private final long intervalNanos;
  private final Supplier<Collection<Set<String>>> vms;

  /** The disks that are in use, or have not been committed since they were; by id. */
  private final Map<Long, Disk> disks = new HashMap<>();

  /** The closed overlays as the last scan found them, by id. */
  private Map<Long, OverlayFiles> scanned = Map.of();

  private @Nullable Long scanNanos;

  private static final class Disk {
    /** Null while no client has it. */
    @Nullable OpenImage image;

    /** The ids of its VM's disks, including its own. */
    final Set<Long> group = new HashSet<>();

    int missedPolls;
    @Nullable Long startedNanos;

    Disk(long id) {
      group.add(id);
    }
  }

  CommitSchedule(
      LiveImages images,
      LiveDirectory directory,
      CommitJobs jobs,
      Duration interval,
      Supplier<Collection<Set<String>>> vms) {
    this.images = images;
    this.directory = directory;
    this.jobs = jobs;
    this.intervalNanos = interval.toNanos();
    this.vms = vms;
  }

  /** Notes which disks are in use, and which belong to one VM. */
  void observe() {
    images.takeOpened().forEach(id -> disks.computeIfAbsent(id, Disk::new));
    for (Disk disk : disks.values()) {
      disk.image = null;
      disk.missedPolls++;
    }
    Map<String, Long> ids = new HashMap<>();
    for (OpenImage image : images.inUse()) {
      long id = image.live().id();
      Disk disk = disks.computeIfAbsent(id, Disk::new);
      disk.image = image;
      disk.missedPolls = 0;
      disk.group.retainAll(Set.of(id));
      ids.put(image.live().name(), id);
      if (image.live().formerName() != null) {
        ids.putIfAbsent(image.live().formerName(), id);
      }
    }
    for (Set<String> names : vms.get()) {
      List<Long> vm = names.stream().filter(ids::containsKey).map(ids::get).toList();
      vm.forEach(id -> disks.computeIfAbsent(id, Disk::new).group.addAll(vm));
    }
  }

  boolean hasConnected() {
    return disks.values().stream().anyMatch(disk -> disk.image != null);
  }

  void startDue(long nowNanos) throws IOException {
    jobs.retryDue(nowNanos);
    Set<Long> early = new SpacePressure(directory).due(images.inUse());
    for (Disk disk : List.copyOf(disks.values())) {
      if (disk.missedPolls >= POLLS_TO_LEAVE
          || isOld(disk, nowNanos)
          || !Collections.disjoint(disk.group, early)) {
        start(disk, nowNanos);
      }
    }
    if (scanNanos == null || nowNanos - scanNanos >= Math.min(intervalNanos, SCAN.toNanos())) {
      scanNanos = nowNanos;
      startClosed();
    }
  }

  /** Starts the commits of all disks that no client had at the last poll. */
  void startLeft() {
    for (Disk disk : List.copyOf(disks.values())) {
      if (disk.image == null) {
        start(disk, System.nanoTime());
      }
    }
  }

  private boolean isOld(Disk disk, long nowNanos) {
    OpenImage image = disk.image;
    if (image == null
        || (disk.startedNanos != null && nowNanos - disk.startedNanos < intervalNanos)) {
      return false;
    }
    Long firstWrite = image.disk().firstWriteNanos();
    return image.hasOldWrites() || (firstWrite != null && nowNanos - firstWrite >= intervalNanos);
  }

  private void start(Disk disk, long nowNanos) {
    if (!disks.containsValue(disk) || !jobs.tryStart(disk.group, true)) {
      return;
    }
    for (long id : disk.group) {
      Disk member = disks.get(id);
      if (member != null && member.image == null) {
        disks.remove(id);
      } else if (member != null) {
        member.startedNanos = nowNanos;
      }
    }
  }

  /** It is unknown which of them belong to one VM, so they are committed together. */
  private void startClosed() throws IOException {
    Map<Long, OverlayFiles> found = new HashMap<>();
    Set<Long> due = new HashSet<>();
    for (long id : directory.ids()) {
      if (!disks.containsKey(id) && !jobs.has(id) && !LiveLock.isTaken(directory.of(id))) {
        OverlayFiles files = OverlayFiles.of(LiveDirectory.layers(directory.of(id)));
        found.put(id, files);
        if (files.hasWrites() && !files.equals(scanned.get(id))) {
          due.add(id);
        }
      }
    }
    if (due.isEmpty() || jobs.tryStart(due, false)) {
      scanned = found;
    }
  }
}
