package io.intarsia.live;

import io.intarsia.bytes.RangeList;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.WrittenRanges;
import java.io.IOException;
import java.util.Objects;

/**
 * Tells where a live image that another process serves on this host differs from its base.
 *
 * @param live as it was recorded before the moment of interest
 */
public record LiveChanges(LibraryServices library, LiveRecord live) {
  /** Whether a process on this host has it open. */
  public boolean isOpen() throws IOException {
    return LiveLock.isTaken(directory().of(live));
  }

  /** Covers all writes since the base, but only if it still {@link #isCurrent} afterwards. */
  public RangeList written() throws IOException {
    return WrittenRanges.of(directory().layers(live), live.firstLayer());
  }

  /** False once it has been committed, moved or discarded. */
  public boolean isCurrent() throws IOException {
    return library.liveRecords().list().stream()
        .anyMatch(now ->
            now.id() == live.id()
                && now.isHere()
                && now.firstLayer() == live.firstLayer()
                && Objects.equals(now.base(), live.base()));
  }

  private LiveDirectory directory() {
    return new LiveDirectory(library.directory());
  }
}
