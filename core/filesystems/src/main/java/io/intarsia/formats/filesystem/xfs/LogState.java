package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.OverlaySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.xfs.log.Geometry;
import io.intarsia.formats.filesystem.xfs.log.LogRecovery;
import io.intarsia.formats.filesystem.xfs.log.LogReplay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file system as its log would leave it.
 *
 * @param clean false when the log holds unapplied changes, or might
 * @param replayed the file system after replay, or null when nothing was replayed
 * @param notes warnings for the user
 * @param isComplete whether all changes in the log are known to have been applied
 */
record LogState(
    boolean clean, @Nullable OverlaySource replayed, List<String> notes, boolean isComplete) {
  private static final LogState CLEAN = new LogState(true, null, List.of(), true);

  /** Replays a dirty log in memory. A bad log causes a note, not an exception. */
  static LogState of(Volume volume) throws IOException {
    Superblock superblock = volume.superblock();
    if (superblock.logStart() == 0) {
      return notReplayed("The log is on another device; whether it was replayed is not known.");
    }
    try {
      if (!volume.holds(superblock.logStart(), superblock.logBlocks())) {
        throw volume.malformed("the log lies outside the file system");
      }
      requireKnown(volume);
      @Nullable LogReplay replay = LogRecovery.replay(geometry(volume));
      return replay == null ? CLEAN : replayed(replay);
    } catch (MalformedException | UnsupportedException e) {
      return notReplayed(
          "The log was not replayed: "
              + e.getMessage()
              + ". Recent changes may be missing; mounting the file system may replay it.");
    }
  }

  /** Linux sets these features while the log needs them, and clears them when it is empty. */
  private static void requireKnown(Volume volume) throws UnsupportedException {
    int unknown = volume.superblock().logIncompat() & ~LOG_INCOMPAT_KNOWN;
    if (unknown != 0) {
      throw volume.unsupported("unknown log features 0x" + Integer.toHexString(unknown));
    }
  }

  private static Geometry geometry(Volume volume) {
    Superblock superblock = volume.superblock();
    return new Geometry(
        volume.source(),
        volume.offset(superblock.logStart()),
        superblock.logBlocks() << superblock.blockLog(),
        superblock.uuid(),
        superblock.metadataUuid(),
        superblock.isVersion5(),
        superblock.blockLog(),
        superblock.agBlocks(),
        superblock.agBlockLog(),
        superblock.inodeSize(),
        superblock.inodesPerBlockLog());
  }

  private static LogState notReplayed(String note) {
    return new LogState(false, null, List.of(note), false);
  }

  private static LogState replayed(LogReplay replay) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "The log was replayed in memory (transactions: %d); no free space is dropped."
            .formatted(replay.transactions()));
    if (replay.unfinished() > 0) {
      notes.add(
          "The log holds unfinished file operations, which were not completed: "
              + replay.unfinished()
              + ".");
    }
    return new LogState(false, replay.fileSystem(), List.copyOf(notes), replay.unfinished() == 0);
  }
}
