package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Keeps the bases of a VM's disks at one instant, from which another host can resume it. */
final class DiskGroups {
  private final LibraryServices library;
  private final LiveDirectory directory;
  private final Supplier<PrivateCommit> commits;
  private final Supplier<List<OpenImage>> inUse;
  private volatile Supplier<Collection<Set<String>>> vms = List::of;

  /** Chooses what a version gets of a disk, while no other commit runs. */
  @FunctionalInterface
  interface Snapshot {
    LayerStack take(LayeredDisk disk, LiveRecord live) throws IOException;
  }

  DiskGroups(
      LibraryServices library, Supplier<PrivateCommit> commits, Supplier<List<OpenImage>> inUse) {
    this.library = library;
    this.directory = new LiveDirectory(library.directory());
    this.commits = commits;
    this.inUse = inUse;
  }

  /** See {@link LiveImages#observe}. */
  void observe(Supplier<Collection<Set<String>>> connected) {
    vms = connected;
  }

  /** Adds the other disks of their VMs, except those that a commit can neither open nor change. */
  List<LiveRecord> complete(List<LiveRecord> disks) throws IOException {
    List<Long> ids = disks.stream().map(LiveRecord::id).toList();
    List<LiveRecord> all = new ArrayList<>(disks);
    for (List<LiveRecord> group :
        disks.isEmpty() ? List.<List<LiveRecord>>of() : library.liveRecords().groups()) {
      if (group.stream().anyMatch(live -> ids.contains(live.id()))) {
        for (LiveRecord live : group) {
          if (!ids.contains(live.id()) && isNeeded(live)) {
            all.add(live);
          }
        }
      }
    }
    return all;
  }

  private boolean isNeeded(LiveRecord live) throws IOException {
    return directory.exists(live)
        && (!LiveLock.isTakenByOther(directory.of(live))
            || LiveDirectory.hasWrites(directory.of(live)));
  }

  /**
   * Prepares to store a disk as a version. If its VM has others, they are all committed first, and
   * the version gets just the disk's new base. Rebasing onto it then changes no content.
   */
  Snapshot prepareCommit(LiveRecord live) throws IOException {
    List<LiveRecord> disks = withConnected(live);
    if (disks.size() == 1 && library.liveRecords().groupOf(live).size() == 1) {
      return (disk, _) -> disk.seal();
    }
    try {
      commits.get().run(disks);
      return (disk, now) -> disk.sealed(now.firstLayer());
    } catch (LiveInUseException e) {
      return (disk, now) -> {
        if (disk.hasWrites()) {
          throw new LibraryException(
              "'%s' can only be committed together with the other disks of its VM, but %s; commit that one first"
                  .formatted(now.name(), e.getMessage()),
              e);
        }
        return disk.sealed(now.firstLayer());
      };
    }
  }

  /**
   * Commits a disk without adding a version, at one instant with all others that are in use here,
   * since they may belong to the same VM. Returns their names.
   */
  List<String> commitWithOthers(LiveRecord live) throws IOException {
    List<LiveRecord> disks = new ArrayList<>(List.of(live));
    for (OpenImage other : inUse.get()) {
      if (other.live().id() != live.id() && !directory.isTemporary(other.live())) {
        disks.add(other.live());
      }
    }
    commits.get().run(disks);
    return disks.stream().map(LiveRecord::name).toList();
  }

  private List<LiveRecord> withConnected(LiveRecord live) throws IOException {
    Set<String> others = new HashSet<>();
    vms.get().stream().filter(vm -> vm.contains(live.name())).forEach(others::addAll);
    others.remove(live.name());
    List<LiveRecord> disks = new ArrayList<>(List.of(live));
    if (!others.isEmpty()) {
      library.liveRecords().list().stream()
          .filter(other -> others.contains(other.name()) && other.isHere())
          .forEach(disks::add);
    }
    return disks;
  }
}
