package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the directories that contain changed inodes, and their ancestors. It searches nearby groups
 * first, and stops once all links are found. Not thread-safe.
 */
final class NameSearch {
  private final Volume volume;
  private final InodeStates states;
  private final InodeBlocks blocks;
  private final InodeTables tables;
  private final Map<Long, Integer> missing;
  private final Set<Long> read = new HashSet<>();
  private final ArrayDeque<Long> found = new ArrayDeque<>();

  /** Takes the link counts of the changed inodes that are in use. */
  NameSearch(Volume volume, InodeStates states, Map<Long, Integer> links) {
    this.volume = volume;
    this.states = states;
    this.blocks = new InodeBlocks(volume);
    this.tables = new InodeTables(volume);
    this.missing = new HashMap<>(links);
  }

  /** Marks them. */
  void run() throws IOException {
    missing.remove((long) ROOT_INO);
    for (long inode : Set.copyOf(missing.keySet())) {
      if (states.has(inode, InodeStates.DIRECTORY)) {
        RawInode directory = volume.inode(inode);
        missing.remove(inode);
        mark(parent(directory));
        names(inode, directory.bytes(), 0);
      }
    }
    if (states.has(ROOT_INO, InodeStates.CHANGED)) {
      names(ROOT_INO, volume.inode(ROOT_INO).bytes(), 0);
    }
    BitSet searched = new BitSet();
    while (!missing.isEmpty() && searched.cardinality() < volume.superblock().groups()) {
      long inode = missing.keySet().iterator().next();
      int group = nearest(searched, (int) ((inode - 1) / volume.superblock().inodesPerGroup()));
      searched.set(group);
      tables.visit(group, this::look);
    }
    while (!found.isEmpty()) {
      mark(parent(volume.inode(found.pop())));
    }
  }

  /** The group that was not searched and is nearest to another one. */
  private int nearest(BitSet searched, int group) {
    int after = searched.nextClearBit(group);
    int before = searched.previousClearBit(group);
    boolean isAfter = after < volume.superblock().groups();
    return before < 0 || (isAfter && after - group <= group - before) ? after : before;
  }

  private void look(long number, byte[] table, int at) throws IOException {
    int mode = LittleEndian.u16(table, at + I_MODE) >>> InodeBlocks.MODE_SHIFT;
    if (mode == InodeBlocks.DIRECTORY_MODE
        && LittleEndian.u16(table, at + I_LINKS_COUNT) != 0
        && !missing.isEmpty()) {
      names(number, table, at);
    }
  }

  /** Looks through the names of a directory, once. */
  private void names(long directory, byte[] table, int at) throws IOException {
    if (!read.add(directory)) {
      return;
    }
    boolean all =
        blocks.visit(
            table,
            at,
            (first, count, isData) -> {
              for (int i = 0; i < count && isData; i++) {
                names(directory, volume.block(first + i, "directory block"));
              }
            });
    if (!all) {
      throw volume.malformed("directory inode " + directory + ": invalid block map");
    }
  }

  private void names(long directory, byte[] block) throws IOException {
    int at = 0;
    while (at < block.length) {
      int length = block.length - at < DE_NAME ? 0 : LittleEndian.u16(block, at + DE_REC_LEN);
      if (length < DE_NAME || length > block.length - at) {
        throw volume.malformed("directory inode " + directory + ": bad entry");
      }
      long inode = LittleEndian.u32(block, at + DE_INODE);
      Integer left = inode == 0 ? null : missing.get(inode);
      if (left != null) {
        mark(directory);
        if (left == 1) {
          missing.remove(inode);
        } else {
          missing.put(inode, left - 1);
        }
      }
      at += length;
    }
  }

  /** Notes that something below a directory changed; its own parent is still to be marked. */
  private void mark(long directory) {
    if (!states.has(directory, InodeStates.CHANGED_BELOW)) {
      states.add(directory, InodeStates.CHANGED_BELOW);
      found.push(directory);
    }
  }

  /** The target of the second entry, {@code ..}; the root is its own parent. */
  private long parent(RawInode directory) throws IOException {
    long[] parent = {0};
    blocks.visit(
        directory.bytes(),
        0,
        (first, count, isData) -> {
          if (isData && count > 0 && parent[0] == 0) {
            byte[] block = volume.block(first, "directory block");
            int second = LittleEndian.u16(block, DE_REC_LEN);
            if (second <= block.length - DE_NAME) {
              parent[0] = LittleEndian.u32(block, second + DE_INODE);
            }
          }
        });
    if (parent[0] < 1 || parent[0] > volume.superblock().inodesCount()) {
      throw volume.malformed("directory inode " + directory.number() + ": no parent");
    }
    return parent[0];
  }
}
