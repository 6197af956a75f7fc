package io.intarsia.live;

import io.intarsia.bytes.IoFunction;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Carries live images through a mirror, which has no overlays. An automatic commit moves the writes
 * into the store's packs, and a restored store gets empty overlays on top of those.
 */
public record LiveSnapshots(LibraryServices library) {
  /**
   * Commits each live image that has writes, without adding a version.
   *
   * @return the failures, each beginning with the live image's name
   */
  public List<String> take() throws IOException {
    return take(_ -> true);
  }

  /** Like {@link #take()}, for the selected ones among the live images that have writes. */
  List<String> take(IoFunction<LiveRecord, Boolean> isSelected) throws IOException {
    LiveDirectory directory = new LiveDirectory(library.directory());
    List<String> failures = new ArrayList<>();
    if (directory.ids().isEmpty()) {
      return failures;
    }
    Set<String> done = new HashSet<>();
    try (LiveImages images = new LiveImages(library)) {
      for (LiveRecord live : library.liveRecords().list()) {
        try {
          if (!done.contains(live.name())
              && !directory.isTemporary(live)
              && LiveDirectory.hasWrites(directory.of(live))
              && isSelected.apply(live)) {
            done.addAll(take(images, directory.of(live), live.name()));
          }
        } catch (InterruptedIOException e) {
          throw e;
        } catch (IOException e) {
          if (!library.liveRecords().isDiscarded(live.id())) {
            failures.add("live/" + live.name() + ": " + e.getMessage());
          }
        }
      }
    }
    return failures;
  }

  private static List<String> take(LiveImages images, Path overlay, String name)
      throws IOException {
    Owner owner = LiveLock.owner(overlay);
    if (owner != null) {
      try {
        return RemoteCommit.snapshot(owner, name);
      } catch (IOException e) {
        if (owner.equals(LiveLock.owner(overlay))) {
          throw e;
        }
      }
    }
    try {
      images.commitPrivately(List.of(name));
      return List.of(name);
    } catch (LiveInUseException e) {
      return RemoteCommit.snapshot(e.owner(), name);
    }
  }

  /** Describes the running processes that would fail {@link #take}. Needs no key. */
  public static List<String> obstacles(Path store) throws IOException {
    LiveDirectory directory = new LiveDirectory(store);
    Set<String> obstacles = new TreeSet<>();
    for (long id : directory.ids()) {
      Owner owner = LiveLock.owner(directory.of(id));
      try {
        if (owner != null) {
          RemoteCommit.requireSnapshots(owner, "#" + id);
        }
      } catch (LibraryException e) {
        obstacles.add(String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(obstacles);
  }

  /** Makes the live images of a store that was just restored usable, and returns their names. */
  public List<String> restore() throws IOException {
    LiveDirectory directory = new LiveDirectory(library.directory());
    List<String> names = new ArrayList<>();
    for (LiveRecord live : library.liveRecords().list()) {
      if (!directory.exists(live)) {
        byte[] key = library.liveRecords().key(live);
        directory.create(live.id(), live.firstLayer(), live.virtualBytes(), key);
        names.add(live.name());
      }
    }
    return names;
  }
}
