package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.filesystem.InodeTable;
import io.intarsia.formats.filesystem.Snapshots;
import java.io.IOException;
import java.util.ArrayDeque;

/** Collects changed inodes, and the directories above them in their subvolumes. Not thread-safe. */
final class ChangedInodes {
  private static final int ANCESTOR = 0;
  private static final int CHANGED = 1;

  private final Subvolumes subvolumes;
  private final LongIntMap inodes = new LongIntMap();
  private final ArrayDeque<Long> pending = new ArrayDeque<>();

  ChangedInodes(Subvolumes subvolumes) {
    this.subvolumes = subvolumes;
  }

  /** Adds an inode, which may no longer exist. */
  void add(int subvolume, long objectId) throws IOException {
    addAncestor(subvolume, objectId);
    inodes.put(InodeNumber.of(subvolume, objectId), CHANGED);
  }

  /** Adds a directory that has a change below it. */
  void addAncestor(int subvolume, long objectId) throws IOException {
    mark(subvolume, objectId);
    while (!pending.isEmpty()) {
      markParents(subvolume, pending.pop());
    }
  }

  private void mark(int subvolume, long objectId) throws IOException {
    check(InodeNumber.hasNumber(objectId), objectId);
    if (inodes.size() == InodeTable.MAX_CHANGED) {
      throw new Snapshots.TooManyChangesException();
    }
    if (inodes.putIfAbsent(InodeNumber.of(subvolume, objectId), ANCESTOR)
        && objectId != subvolumes.root(subvolume).directory()) {
      pending.push(objectId);
    }
  }

  /** An inode records all of its names. If any is missing, a directory would be overlooked. */
  private void markParents(int subvolume, long objectId) throws IOException {
    Cursor cursor = subvolumes.cursor(subvolume);
    long links = 0;
    boolean found = cursor.seek(new Key(objectId, INODE_ITEM, 0));
    for (;
        found && cursor.objectId() == objectId && cursor.type() <= INODE_EXTREF;
        found = cursor.next()) {
      if (cursor.type() == INODE_ITEM) {
        check(cursor.dataSize() >= INODE_ITEM_SIZE, objectId);
        links += LittleEndian.u32(cursor.bytes(), cursor.dataAt() + INODE_NLINK);
      } else if (cursor.type() >= INODE_REF) {
        links -= markNames(subvolume, cursor);
      }
    }
    check(links <= 0, objectId);
  }

  private int markNames(int subvolume, Cursor cursor) throws IOException {
    boolean isExtended = cursor.type() == INODE_EXTREF;
    int header = isExtended ? EXTREF_NAME : INODE_REF_NAME;
    int end = cursor.dataAt() + cursor.dataSize();
    int names = 0;
    for (int at = cursor.dataAt(); at + header <= end; names++) {
      mark(subvolume, isExtended ? LittleEndian.i64(cursor.bytes(), at) : cursor.offset());
      at += header + LittleEndian.u16(cursor.bytes(), at + header - Short.BYTES);
    }
    return names;
  }

  private void check(boolean valid, long objectId) throws IOException {
    if (!valid) {
      throw subvolumes.volume().bad("names of inode " + objectId);
    }
  }

  boolean isChanged(long inode) {
    return inodes.get(inode) == CHANGED;
  }

  /** Whether an inode has changed, or is above one that has. */
  boolean contains(long inode) {
    return inodes.containsKey(inode);
  }

  long[] sorted() {
    return inodes.keys().sorted().toArray();
  }
}
