package io.intarsia.formats.filesystem.ext4;

import io.intarsia.formats.filesystem.FileSystemChanges.InodeVisitor;
import java.io.IOException;
import java.util.Arrays;

/** What is known of inodes: some bits each, kept for the groups of which any is known. */
final class InodeStates {
  /** It may differ from what it was, or its bytes may. */
  static final int CHANGED = 1;

  static final int DIRECTORY = 2;

  /** Of a directory: something below it changed. */
  static final int CHANGED_BELOW = 4;

  private static final byte[] NONE = {};

  private final int perGroup;
  private final byte[][] groups;

  InodeStates(Superblock superblock) {
    this.perGroup = superblock.inodesPerGroup();
    this.groups = new byte[superblock.groups()][];
    Arrays.fill(groups, NONE);
  }

  /** Adds bits to those of an inode that exists. */
  void add(long inode, int bits) {
    int group = (int) ((inode - 1) / perGroup);
    if (groups[group].length == 0) {
      groups[group] = new byte[perGroup];
    }
    groups[group][(int) ((inode - 1) % perGroup)] |= (byte) bits;
  }

  /** 0 for an inode of which nothing was found. */
  int get(long inode) {
    if (inode < 1 || (inode - 1) / perGroup >= groups.length) {
      return 0;
    }
    byte[] states = groups[(int) ((inode - 1) / perGroup)];
    return states.length == 0 ? 0 : states[(int) ((inode - 1) % perGroup)];
  }

  /** Visits the inodes that have a bit, in ascending order. */
  void visit(int bit, InodeVisitor visitor) throws IOException {
    for (int group = 0; group < groups.length; group++) {
      byte[] states = groups[group];
      for (int i = 0; i < states.length; i++) {
        if ((states[i] & bit) != 0) {
          visitor.inode((long) group * perGroup + i + 1);
        }
      }
    }
  }

  /** Whether an inode has one of some bits. */
  boolean has(long inode, int bit) {
    return (get(inode) & bit) != 0;
  }
}
