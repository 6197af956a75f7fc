package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Finds the live images that must be committed early, before their writes fill the host's disk. */
record SpacePressure(LiveDirectory directory, LongSupplier freeBytes) {
  /** The VMs keep writing during a commit, so it begins while this many times its size is free. */
  private static final int HEADROOM = 2;

  SpacePressure(LiveDirectory directory) {
    this(directory, () -> WriteAllowance.freeBytes(directory.root()));
  }

  /** Returns the ids of the larger overlays, or none if there is enough space. */
  Set<Long> due(Collection<OpenImage> images) {
    Map<Long, Long> written = new HashMap<>();
    for (OpenImage image : images) {
      try {
        written.put(image.live().id(), LayeredDisk.writtenBytes(directory.layers(image.live())));
      } catch (IOException e) {
        DebugLog.ignored("cannot measure an overlay", e);
      }
    }
    long totalBytes = written.values().stream().mapToLong(Long::longValue).sum();
    if (totalBytes == 0 || HEADROOM * totalBytes < freeBytes.getAsLong()) {
      return Set.of();
    }
    return written.keySet().stream()
        .filter(id -> written.getOrDefault(id, 0L) >= totalBytes / written.size())
        .collect(Collectors.toSet());
  }
}
