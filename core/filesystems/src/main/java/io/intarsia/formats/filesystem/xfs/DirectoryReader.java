package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystem.EntryVisitor;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Lists a directory: short form in the inode, or the data blocks before {@link
 * XfsLayout#DIR_LEAF_OFFSET}. The hash index that follows them is not needed for listing.
 */
final class DirectoryReader {
  private final Volume volume;
  private final RawInode directory;
  private final EntryVisitor visitor;
  private final int typeSize;
  private @Nullable MalformedException damage;
  private long parent;
  private boolean stopsAtParent;

  DirectoryReader(Volume volume, RawInode directory, EntryVisitor visitor) {
    this.volume = volume;
    this.directory = directory;
    this.visitor = visitor;
    this.typeSize = volume.superblock().fileTypes() ? 1 : 0;
  }

  /** The inode that {@code ..} refers to. */
  static long parent(Volume volume, RawInode directory) throws IOException {
    DirectoryReader reader = new DirectoryReader(volume, directory, (_, _) -> {});
    reader.stopsAtParent = true;
    reader.list();
    reader.check(reader.parent > 0, "parent");
    return reader.parent;
  }

  /** Visits all readable entries, then throws if a block was damaged. */
  void list() throws IOException {
    if (directory.data().format() == FMT_LOCAL) {
      shortForm();
    } else {
      blocks();
    }
    if (damage != null) {
      throw damage;
    }
  }

  /** A count, the parent's number, and entries without padding. */
  private void shortForm() throws IOException {
    byte[] bytes = directory.bytes();
    int start = directory.data().offset();
    int length = directory.data().length();
    check(directory.size() <= length, "size");
    int end = start + (int) directory.size();
    check(end - start >= SF_PARENT + Integer.BYTES, "size");
    int numberSize = bytes[start + SF_I8COUNT] != 0 ? Long.BYTES : Integer.BYTES;
    int count = bytes[start] & 0xFF;
    int at = start + SF_PARENT + numberSize;
    parent = at <= end ? number(bytes, start + SF_PARENT, numberSize) : 0;
    for (int i = 0; i < count; i++) {
      check(at + SF_NAME <= end, "entry");
      int nameLength = bytes[at] & 0xFF;
      int number = at + SF_NAME + nameLength + typeSize;
      check(number + numberSize <= end, "entry");
      entry(
          Arrays.copyOfRange(bytes, at + SF_NAME, at + SF_NAME + nameLength),
          number(bytes, number, numberSize));
      at = number + numberSize;
    }
  }

  private static long number(byte[] bytes, int at, int size) {
    return size == Long.BYTES ? BigEndian.i64(bytes, at) : BigEndian.u32(bytes, at);
  }

  private void blocks() throws IOException {
    ExtentSource content =
        FileMap.open(volume, volume.source(), directory, directory.data(), DIR_LEAF_OFFSET);
    int size = volume.superblock().directoryBlockSize();
    long at = content.nextData(0) & -size;
    while (at < content.size() && !isDone()) {
      try {
        block(content, at, content.read(at, size));
      } catch (MalformedException e) {
        damage = e;
      }
      at = content.nextData(at + size) & -size;
    }
  }

  private void block(ExtentSource content, long at, byte[] block) throws IOException {
    int magic = BigEndian.i32(block, 0);
    boolean v5 = volume.superblock().isVersion5();
    boolean isBlockForm = magic == (v5 ? DIR_BLOCK_MAGIC_V5 : DIR_BLOCK_MAGIC);
    check(isBlockForm || magic == (v5 ? DIR_DATA_MAGIC_V5 : DIR_DATA_MAGIC), "block magic number");
    long diskOffset = content.diskOffsetOf(at);
    String what = "directory inode " + directory.number();
    if (content.diskOffsetOf(at + block.length - 1) == diskOffset + block.length - 1) {
      volume.verify(block, BlockHeader.DIRECTORY, diskOffset, directory.number(), what);
    } else {
      volume.verifyFragmented(block, BlockHeader.DIRECTORY, diskOffset, directory.number(), what);
    }
    int header = v5 ? DIR_HEADER_SIZE_V5 : DIR_HEADER_SIZE;
    int end = block.length;
    if (isBlockForm) {
      long leaves = BigEndian.u32(block, block.length - DIR_TAIL_SIZE);
      check(leaves <= block.length / DIR_LEAF_ENTRY_SIZE, "block entry count");
      end -= DIR_TAIL_SIZE + (int) leaves * DIR_LEAF_ENTRY_SIZE;
      check(end >= header, "block entry count");
    }
    entries(block, header, end);
  }

  /** Used and unused entries, each of which ends in a two-byte tag with its own offset. */
  private void entries(byte[] block, int start, int end) throws IOException {
    int at = start;
    while (at < end && !isDone()) {
      check(at + Long.BYTES <= end, "entry");
      boolean free = BigEndian.u16(block, at) == DIR_FREE_TAG;
      check(free || at + DE_NAME <= end, "entry");
      int nameLength = free ? 0 : block[at + DE_NAMELEN] & 0xFF;
      int length = free ? BigEndian.u16(block, at + 2) : entryLength(nameLength);
      boolean fits = length > 0 && length % DIR_ALIGNMENT == 0 && at + length <= end;
      check(fits && BigEndian.u16(block, at + length - DE_TAG_SIZE) == at, "entry");
      if (!free) {
        int name = at + DE_NAME;
        entry(Arrays.copyOfRange(block, name, name + nameLength), BigEndian.i64(block, at));
      }
      at += length;
    }
  }

  private boolean isDone() {
    return stopsAtParent && parent != 0;
  }

  private int entryLength(int nameLength) {
    int used = DE_NAME + nameLength + typeSize + DE_TAG_SIZE;
    return (used + DIR_ALIGNMENT - 1) & -DIR_ALIGNMENT;
  }

  private void entry(byte[] name, long number) throws IOException {
    if (!EntryNames.isDots(name)) {
      check(EntryNames.isValid(name), "name");
      visitor.entry(name, number);
    } else if (name.length == 2) {
      parent = number;
    }
  }

  private void check(boolean valid, String what) throws MalformedException {
    if (!valid) {
      throw volume.malformed("directory inode " + directory.number() + ": bad " + what);
    }
  }
}
