package io.intarsia.live;

import io.intarsia.bytes.IoFunction;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.CutDisk;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Cuts several live images at one instant, and stores them without adding a version. If that fails,
 * running it again stores the same cut, so that an outage does not add a layer for each attempt.
 */
final class PrivateCommit {
  private final LibraryServices library;
  private final IoFunction<LiveRecord, OpenImage> enter;
  private final DiskGroups groups;
  private final List<OpenImage> images = new ArrayList<>();

  /** The first layer after the cut, by the live image's id; empty before the cut. */
  private final Map<Long, Integer> cut = new HashMap<>();

  private long cutNanos;

  /**
   * @param enter opens a live image, or adds a user to it
   */
  PrivateCommit(
      LibraryServices library, DiskGroups groups, IoFunction<LiveRecord, OpenImage> enter) {
    this.library = library;
    this.groups = groups;
    this.enter = enter;
  }

  /**
   * Takes live images of this host, and adds the other disks of their VMs. A later attempt ignores
   * those that were not in the cut.
   */
  void run(List<LiveRecord> records) throws IOException {
    Map<Long, LiveRecord> ordered = new TreeMap<>(); // the lock order of overlapping groups
    groups.complete(records).stream()
        .filter(live -> cut.isEmpty() || cut.containsKey(live.id()))
        .forEach(live -> ordered.put(live.id(), live));
    try {
      enterAndRun(List.copyOf(ordered.values()));
    } finally {
      images.clear();
    }
  }

  private void enterAndRun(List<LiveRecord> records) throws IOException {
    if (images.size() == records.size()) {
      lockAndRun(0);
      return;
    }
    OpenImage image = enter.apply(records.get(images.size()));
    try (Closeable _ = image.asAutomaticCommit()) {
      images.add(image);
      enterAndRun(records);
    }
  }

  private void lockAndRun(int locked) throws IOException {
    if (locked < images.size()) {
      try (Closeable _ = images.get(locked).excludeCommits()) {
        lockAndRun(locked + 1);
      }
      return;
    }
    if (cut.isEmpty()) {
      cut();
    }
    List<LayerStack> stacks = new ArrayList<>();
    try {
      for (OpenImage image : images) {
        stacks.add(image.disk().sealed(cut.getOrDefault(image.live().id(), 0)));
      }
      store(stacks);
    } finally {
      for (LayerStack stack : stacks) {
        stack.close();
      }
    }
  }

  private void cut() throws IOException {
    List<Integer> layers = LayeredDisk.cut(images.stream().map(OpenImage::disk).toList());
    cutNanos = System.nanoTime();
    for (int i = 0; i < images.size(); i++) {
      cut.put(images.get(i).live().id(), layers.get(i));
    }
  }

  private void store(List<LayerStack> stacks) throws IOException {
    List<Integer> changed = new ArrayList<>();
    List<CutDisk> disks = new ArrayList<>();
    for (int i = 0; i < images.size(); i++) {
      OpenImage image = images.get(i);
      LiveRecord live = image.live();
      LayerStack stack = stacks.get(i);
      if (stack.nextLayer() >= live.firstLayer() && stack.nextChanged(0) < stack.size()) {
        changed.add(i);
        disks.add(new CutDisk(live, stack, stack, stack.nextLayer()));
      }
    }
    if (disks.isEmpty()) {
      return;
    }
    List<LiveRecord> updated;
    try (Closeable _ = library.liveRecords().cacheUploads()) {
      updated = library.liveRecords().commitPrivately(disks, cutNanos);
    }
    for (int i = 0; i < changed.size(); i++) {
      images.get(changed.get(i)).rebase(updated.get(i), stacks.get(changed.get(i)));
    }
  }
}
