package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The blocks of a file system as its journal would leave them. The journal has plain copies of
 * whole blocks, so a replay only changes where a block is.
 *
 * @param copies see {@link ReiserJournal.Replay}
 */
record Volume(
    ByteSource disk,
    Superblock superblock,
    Map<Long, Long> copies,
    JournalState journal,
    List<String> notes) {

  enum JournalState {
    CLEAN,
    REPLAYED,
    NOT_REPLAYED
  }

  /** False when the journal holds unflushed changes, or might. */
  boolean clean() {
    return journal == JournalState.CLEAN;
  }

  /** A bad journal causes a note, not an exception. */
  static Volume open(ByteSource disk) throws IOException {
    long offset = Superblock.find(disk);
    if (offset < 0) {
      throw new MalformedException(disk.description(), "no ReiserFS superblock");
    }
    Superblock stored = Superblock.read(disk, offset, offset);
    if (stored.journalElsewhere()) {
      // Even the mount state may be only in the journal.
      return notReplayed(disk, stored, "it is on another device");
    }
    try {
      return replayed(disk, stored, ReiserJournal.replay(disk, stored));
    } catch (MalformedException | UnsupportedException e) {
      return notReplayed(disk, stored, String.valueOf(e.getMessage()));
    }
  }

  private static Volume replayed(ByteSource disk, Superblock stored, ReiserJournal.Replay replay)
      throws IOException {
    if (replay.transactions() == 0) {
      JournalState state = stored.unmounted() ? JournalState.CLEAN : JournalState.REPLAYED;
      return of(disk, stored, Map.of(), state, List.of());
    }
    long block = replay.copies().getOrDefault(stored.block(), stored.block());
    Superblock newest = Superblock.read(disk, stored.offset(), block * stored.blockSize());
    if (newest.blockSize() != stored.blockSize()) {
      throw new MalformedException(disk.description(), "the journal changes the block size");
    }
    String note =
        "The journal was replayed in memory (transactions: %d); no free space is dropped."
            .formatted(replay.transactions());
    return of(disk, newest, replay.copies(), JournalState.REPLAYED, List.of(note));
  }

  private static Volume notReplayed(ByteSource disk, Superblock stored, String reason) {
    String note =
        "The journal was not replayed: "
            + reason
            + ". After a crash the last changes are missing here; reiserfsck on a copy may bring"
            + " them back.";
    return of(disk, stored, Map.of(), JournalState.NOT_REPLAYED, List.of(note));
  }

  private static Volume of(
      ByteSource disk,
      Superblock superblock,
      Map<Long, Long> copies,
      JournalState journal,
      List<String> ofJournal) {
    List<String> notes = new ArrayList<>(ofJournal);
    if (isTruncated(disk, superblock)) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    if (superblock.needsRepair()) {
      notes.add("The file system is marked as needing repair.");
    }
    return new Volume(disk, superblock, copies, journal, List.copyOf(notes));
  }

  private static boolean isTruncated(ByteSource disk, Superblock superblock) {
    return superblock.blocks() > disk.size() / superblock.blockSize();
  }

  boolean isTruncated() {
    return isTruncated(disk, superblock);
  }

  int blockSize() {
    return superblock.blockSize();
  }

  /** The disk offset of a block's latest contents. */
  long offset(long block) throws MalformedException {
    if (block <= superblock.block() || block >= superblock.blocks()) {
      throw malformed("block " + block + " lies outside the file system");
    }
    long location = copies.isEmpty() ? block : copies.getOrDefault(block, block);
    if (location >= disk.size() / blockSize()) {
      throw malformed("block " + block + " lies beyond the end of the device");
    }
    return location * blockSize();
  }

  byte[] read(long block) throws IOException {
    return disk.read(offset(block), blockSize());
  }

  MalformedException malformed(String what) {
    return new MalformedException(disk.description(), what);
  }
}
