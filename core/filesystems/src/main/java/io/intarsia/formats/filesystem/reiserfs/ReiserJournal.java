package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.u32;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the blocks whose latest contents are in the journal, a ring of transactions that each
 * consist of a descriptor, whole blocks and a commit block. The header after the ring identifies
 * the first transaction that may not have been flushed.
 */
final class ReiserJournal {
  /** The usual journal has 8192 blocks. Linux allows at most 65,536 on the same disk. */
  private static final int MAX_REPLACED = 1 << 16;

  private static final int HEADER_FLUSHED_ID = 0;
  private static final int HEADER_POSITION = 4;
  private static final int HEADER_MOUNT = 8;

  /** Common to descriptor and commit blocks. */
  private static final int ID = 0;

  private static final int LENGTH = 4;
  private static final int DESCRIPTOR_MOUNT = 8;
  private static final int DESCRIPTOR_TARGETS = 12;
  private static final int COMMIT_TARGETS = 8;

  /** The last bytes of a descriptor, which begin with the magic. */
  private static final int DESCRIPTOR_END = 12;

  private static final byte[] MAGIC = "ReIsErLB".getBytes(StandardCharsets.US_ASCII);

  private final ByteSource disk;
  private final Superblock superblock;

  /**
   * The number of target blocks that a descriptor can list; the commit block holds as many more.
   */
  private final int targetsPerBlock;

  private final Map<Long, Long> copies = new HashMap<>();

  /** The number of replayed transactions, and the journal block that replaces each block. */
  record Replay(int transactions, Map<Long, Long> copies) {}

  private ReiserJournal(ByteSource disk, Superblock superblock) {
    this.disk = disk;
    this.superblock = superblock;
    this.targetsPerBlock = (superblock.blockSize() - DESCRIPTOR_TARGETS - DESCRIPTOR_END) / 4;
  }

  /** Replays a journal on the same disk. */
  static Replay replay(ByteSource disk, Superblock superblock) throws IOException {
    return new ReiserJournal(disk, superblock).replay();
  }

  private Replay replay() throws IOException {
    long ring = superblock.journalBlocks();
    long headerBlock = superblock.journalStart() + ring;
    if (headerBlock >= Math.min(superblock.blocks(), disk.size() / superblock.blockSize())) {
      throw malformed("the journal lies outside the file system");
    }
    byte[] header = read(headerBlock);
    long start = u32(header, HEADER_POSITION);
    if (start >= ring) {
      throw malformed("the journal's header is damaged");
    }
    long id = u32(header, HEADER_FLUSHED_ID);
    // The header says nothing about the mount until a transaction has been flushed.
    long mount = id > 0 ? u32(header, HEADER_MOUNT) : u32(read(block(start)), DESCRIPTOR_MOUNT);
    int transactions = 0;
    for (long at = start; at < start + ring; transactions++) {
      byte[] descriptor = read(block(at));
      long length = u32(descriptor, LENGTH);
      if (!follows(descriptor, id, mount) || length > 2L * targetsPerBlock) {
        break;
      }
      byte[] commit = read(block(at + 1 + length));
      id = u32(descriptor, ID);
      if (u32(commit, ID) != id || u32(commit, LENGTH) != length) {
        break;
      }
      addTransaction(descriptor, commit, at + 1);
      at += length + 2;
    }
    return new Replay(transactions, copies);
  }

  private static boolean follows(byte[] descriptor, long id, long mount) {
    int magic = descriptor.length - DESCRIPTOR_END;
    return Arrays.equals(descriptor, magic, magic + MAGIC.length, MAGIC, 0, MAGIC.length)
        && u32(descriptor, ID) > id
        && u32(descriptor, DESCRIPTOR_MOUNT) == mount;
  }

  private void addTransaction(byte[] descriptor, byte[] commit, long firstCopy) throws IOException {
    for (int i = 0; i < u32(descriptor, LENGTH); i++) {
      long target =
          i < targetsPerBlock
              ? u32(descriptor, DESCRIPTOR_TARGETS + 4 * i)
              : u32(commit, COMMIT_TARGETS + 4 * (i - targetsPerBlock));
      // The superblock's count is no bound: a transaction may make the file system larger.
      if (target >= disk.size() / superblock.blockSize() || superblock.isInJournal(target)) {
        throw malformed("the journal refers to invalid block " + target);
      }
      copies.put(target, block(firstCopy + i));
    }
    if (copies.size() > MAX_REPLACED) {
      throw new UnsupportedException(
          disk.description(), "the journal replaces more than " + MAX_REPLACED + " blocks");
    }
  }

  private long block(long position) {
    return superblock.journalStart() + position % superblock.journalBlocks();
  }

  private byte[] read(long block) throws IOException {
    return disk.read(block * superblock.blockSize(), superblock.blockSize());
  }

  private MalformedException malformed(String what) {
    return new MalformedException(disk.description(), what);
  }
}
