package io.intarsia.live;

import io.intarsia.bytes.IoAction;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.library.live.MovedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Changes the host of live images whose writes are all committed. Thread-safe. */
public final class Moves {
  private final LibraryServices library;
  private final LiveDirectory directory;
  private final OverlayReporter reporter;

  public Moves(LibraryServices library) {
    this.library = library;
    this.directory = new LiveDirectory(library.directory());
    this.reporter = new OverlayReporter(library);
  }

  /** See {@link io.intarsia.library.live.LiveRecords#move}. */
  public void moveHere(List<MovedDisk> disks, Move move, IoAction lastChance) throws IOException {
    List<Long> created = new ArrayList<>();
    library
        .liveRecords()
        .move(
            disks,
            move,
            (id, size, key) -> {
              directory.create(id, size, key);
              created.add(id);
            },
            lastChance);
    if (move != Move.HAND_OVER) { // otherwise they are reported when opened, which is urgent
      created.forEach(reporter::send);
    }
  }

  /** Discards what a move has left on this host, unless it was written to; false if it is open. */
  public boolean discardLeftover(LiveRecord live) throws IOException {
    if (LiveLock.isTaken(directory.of(live))) {
      return false;
    }
    try (LiveLock _ = LiveLock.take(directory.of(live), live.name())) {
      if (LiveDirectory.hasWrites(directory.of(live))
          || !library.liveRecords().origins().isRedundant(live)) {
        return true;
      }
      library.liveRecords().discard(live);
      directory.delete(directory.of(live));
    }
    reporter.forget(live.id());
    return true;
  }
}
