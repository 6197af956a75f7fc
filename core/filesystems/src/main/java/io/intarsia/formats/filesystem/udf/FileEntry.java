package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import io.intarsia.formats.filesystem.FileType;
import java.io.IOException;
import java.util.Arrays;

/** A file entry: one block with a file's attributes and allocation descriptors. */
record FileEntry(Volume volume, Partition partition, byte[] bytes, boolean isExtended) {
  /** The limit on allocation extent descriptors, enough for at least 250,000 extents. */
  private static final int MAX_CONTINUATIONS = 4096;

  static FileEntry read(Volume volume, long number) throws IOException {
    return read(volume, volume.partitionOf(number), number & 0xFFFFFFFFL);
  }

  static FileEntry read(Volume volume, Partition partition, long block) throws IOException {
    byte[] bytes = volume.block(partition, block);
    int kind = Tag.read(bytes);
    if (kind == INDIRECT_ENTRY || LittleEndian.u16(bytes, FE_STRATEGY) != DEFAULT_STRATEGY) {
      if (kind == INDIRECT_ENTRY || kind == FILE_ENTRY || kind == EXTENDED_FILE_ENTRY) {
        throw volume.unsupported("indirect entries (write-once media) are not supported");
      }
    }
    if (kind != FILE_ENTRY && kind != EXTENDED_FILE_ENTRY) {
      throw volume.malformed("block " + block + " holds no valid file entry");
    }
    FileEntry entry = new FileEntry(volume, partition, bytes, kind == EXTENDED_FILE_ENTRY);
    if (entry.size() < 0 || entry.data() < 0 || entry.dataBytes() > bytes.length - entry.data()) {
      throw volume.malformed("the file entry in block " + block + " is damaged");
    }
    return entry;
  }

  long size() {
    return LittleEndian.i64(bytes, FE_SIZE);
  }

  long uid() {
    return owner(FE_UID);
  }

  long gid() {
    return owner(FE_GID);
  }

  /** 0 where none is given. */
  private long owner(int at) {
    long owner = LittleEndian.u32(bytes, at);
    return owner == 0xFFFFFFFFL ? 0 : owner;
  }

  long links() {
    return LittleEndian.u16(bytes, FE_LINKS);
  }

  long mtimeSeconds() {
    return UdfTime.seconds(bytes, isExtended ? EFE_MODIFIED : FE_MODIFIED);
  }

  int mtimeNanos() {
    return UdfTime.nanos(bytes, isExtended ? EFE_MODIFIED : FE_MODIFIED);
  }

  /**
   * UDF has five bits each for owner, group and others; the low three are execute, write and read.
   */
  int mode() {
    long given = LittleEndian.u32(bytes, FE_PERMISSIONS);
    int mode = (int) ((given & 07) | ((given >> 2) & 070) | ((given >> 4) & 0700));
    int flags = flags();
    return mode
        | ((flags & FLAG_SET_UID) == 0 ? 0 : 04000)
        | ((flags & FLAG_SET_GID) == 0 ? 0 : 02000)
        | ((flags & FLAG_STICKY) == 0 ? 0 : 01000);
  }

  FileType type() throws IOException {
    int type = bytes[FE_TYPE] & 0xFF;
    return switch (type) {
      case 0, 5, 249 -> FileType.FILE;
      case 4 -> FileType.DIRECTORY;
      case 6 -> FileType.BLOCK_DEVICE;
      case 7 -> FileType.CHARACTER_DEVICE;
      case 9 -> FileType.FIFO;
      case 10 -> FileType.SOCKET;
      case 12 -> FileType.SYMLINK;
      default -> throw volume.unsupported("bad file type " + type);
    };
  }

  private int flags() {
    return LittleEndian.u16(bytes, FE_FLAGS);
  }

  /** The offset of the allocation descriptors or embedded data; -1 if outside the block. */
  private int data() {
    long attributes =
        LittleEndian.u32(bytes, isExtended ? EFE_ATTRIBUTE_BYTES : FE_ATTRIBUTE_BYTES);
    int from = isExtended ? EFE_DATA : FE_DATA;
    return attributes > bytes.length - from ? -1 : from + (int) attributes;
  }

  private long dataBytes() {
    return LittleEndian.u32(bytes, (isExtended ? EFE_DATA : FE_DATA) - 4);
  }

  boolean isEmbedded() {
    return (flags() & FLAG_ALLOCATION) == EMBEDDED;
  }

  /** Visits the file's extents. */
  void extents(ExtentVisitor visitor) throws IOException {
    int form = flags() & FLAG_ALLOCATION;
    if (form == EMBEDDED) {
      if (size() > 0) {
        visitor.extent(new Extent(0, size(), Extent.Kind.ELSEWHERE, -1));
      }
      return;
    }
    if (form != SHORT_DESCRIPTORS && form != LONG_DESCRIPTORS) {
      throw volume.unsupported("unsupported extent format");
    }
    int width = form == SHORT_DESCRIPTORS ? SHORT_BYTES : LONG_BYTES;
    byte[] descriptors = bytes;
    int at = data();
    int end = at + (int) dataBytes();
    int continuations = 0;
    long done = 0;
    while (done < size() && at + width <= end) {
      long word = LittleEndian.u32(descriptors, at);
      long length = word & 0x3FFFFFFF;
      int kind = (int) (word >>> 30);
      Partition in =
          form == SHORT_DESCRIPTORS
              ? partition
              : volume.partitionOf(Volume.address(descriptors, at));
      long block = LittleEndian.u32(descriptors, at + 4);
      at += width;
      if (length == 0) {
        return;
      }
      if (kind == EXTENT_CONTINUES) {
        descriptors = volume.block(in, block);
        at = AED_DATA;
        end = continuation(descriptors, ++continuations);
        continue;
      }
      if (kind == EXTENT_RECORDED) {
        in.map(block * volume.blockSize(), Math.min(length, size() - done), done, visitor);
      }
      done += length;
    }
  }

  /** The end offset of the descriptors in an allocation extent descriptor. */
  private int continuation(byte[] block, int count) throws IOException {
    long end = AED_DATA + LittleEndian.u32(block, AED_BYTES);
    if (Tag.read(block) != ALLOCATION_EXTENT || end > block.length || count > MAX_CONTINUATIONS) {
      throw volume.malformed("damaged allocation extent descriptor");
    }
    return (int) end;
  }

  /** The file's bytes; small reads are cached. */
  ByteSource open(long number) throws IOException {
    String name = volume.source().description() + " > inode " + number;
    if (!isEmbedded()) {
      return ExtentSource.of(
          type() == FileType.FILE ? volume.source() : volume.pages(), name, size(), this::extents);
    }
    if (size() > dataBytes()) {
      throw volume.malformed("inode " + number + " has less data than its size indicates");
    }
    return new MemorySource(name, Arrays.copyOfRange(bytes, data(), data() + (int) size()));
  }
}
