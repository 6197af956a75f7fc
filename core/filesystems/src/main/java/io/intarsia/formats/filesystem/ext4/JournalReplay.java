package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;
import static io.intarsia.formats.filesystem.ext4.JournalLayout.INCOMPAT_FAST_COMMIT;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PagedSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of replaying the journal in memory.
 *
 * @param overlay the replayed blocks, or null if there are none
 * @param freeSpaceProblem why free blocks might be in use after a real recovery; otherwise null
 * @param isComplete whether all committed changes were applied
 */
record JournalReplay(
    @Nullable Overlay overlay,
    List<String> notes,
    @Nullable String freeSpaceProblem,
    boolean isComplete) {
  private static final int CACHE_BYTES = 4 << 20;
  private static final JournalReplay NOTHING = new JournalReplay(null, List.of(), null, true);

  /** Implementations disagree on which fast commit blocks are valid. */
  private static final String FAST_COMMITS =
      "the journal needs recovery and may hold fast commits, which Linux and e2fsck may"
          + " replay differently";

  /**
   * Replays the journal if needs_recovery is set. A bad journal causes a note, not an exception.
   */
  static JournalReplay of(Volume volume) throws IOException {
    Features features = volume.superblock().features();
    if (!features.hasCompat(COMPAT_HAS_JOURNAL) || !features.hasIncompat(INCOMPAT_RECOVER)) {
      return NOTHING;
    }
    if (volume.superblock().journalInode() == 0) {
      return notReplayed("it is on another device");
    }
    try {
      // A running system's journal has thousands of blocks, and each read may be a round trip.
      PagedSource journal = new PagedSource(journal(volume), CACHE_BYTES);
      journal.loadOnlyPages();
      return replay(volume, journal);
    } catch (MalformedException | UnsupportedException e) {
      return notReplayed(String.valueOf(e.getMessage()));
    }
  }

  private static JournalReplay notReplayed(String why) {
    String note = "The journal needs recovery but was not replayed: " + why + ".";
    return new JournalReplay(null, List.of(note), "the journal needs recovery", false);
  }

  private static ByteSource journal(Volume volume) throws IOException {
    RawInode inode = volume.inode(volume.superblock().journalInode());
    if (inode.type() != FileType.FILE || inode.links() == 0 || inode.has(FLAG_INLINE_DATA)) {
      throw volume.malformed("the journal's inode is not a file");
    }
    return FileExtents.open(volume, inode);
  }

  private static JournalReplay replay(Volume volume, ByteSource journal) throws IOException {
    JournalSuperblock superblock = JournalSuperblock.read(journal, volume.blockSize());
    boolean fast =
        volume.superblock().features().hasCompat(COMPAT_FAST_COMMIT)
            || superblock.has(INCOMPAT_FAST_COMMIT);
    String freeSpaceProblem = fast ? FAST_COMMITS : null;
    if (superblock.isEmpty()) {
      return fast ? new JournalReplay(null, List.of(), freeSpaceProblem, true) : NOTHING;
    }
    JournalRecovery recovery =
        new JournalRecovery(journal, superblock, volume.superblock().blocksCount());
    List<String> notes = new ArrayList<>();
    notes.add(
        "The journal was replayed in memory (transactions: %d, blocks: %d)."
            .formatted(recovery.transactions(), recovery.replaced().size()));
    boolean isComplete = !hasFastCommits(journal, superblock, recovery.nextSequence());
    if (!isComplete) {
      notes.add("The journal holds fast commits, which were not applied.");
    }
    Overlay overlay =
        new Overlay(volume.source(), journal, volume.blockSize(), recovery.replaced());
    return new JournalReplay(overlay, List.copyOf(notes), freeSpaceProblem, isComplete);
  }

  private static boolean hasFastCommits(ByteSource journal, JournalSuperblock superblock, int next)
      throws IOException {
    long offset = (superblock.last() + 1) * superblock.blockSize();
    if (!superblock.has(INCOMPAT_FAST_COMMIT) || offset + superblock.blockSize() > journal.size()) {
      return false;
    }
    byte[] head = journal.read(offset, JournalLayout.FC_HEAD_TID + Integer.BYTES);
    return LittleEndian.u16(head, JournalLayout.FC_TAG) == JournalLayout.FC_TAG_HEAD
        && LittleEndian.i32(head, JournalLayout.FC_HEAD_TID) == next;
  }

  /** Throws if the journal may hold transactions without needs_recovery, which e2fsck replays. */
  static void requireNothingIgnored(Volume volume) throws IOException {
    Features features = volume.superblock().features();
    if (features.hasCompat(COMPAT_HAS_JOURNAL) && !features.hasIncompat(INCOMPAT_RECOVER)) {
      volume.checkMap(volume.superblock().journalInode() != 0, "the journal is on another device");
      volume.checkMap(
          JournalSuperblock.read(journal(volume), volume.blockSize()).isEmpty(),
          "the journal has transactions, but needs_recovery is not set");
    }
  }
}
