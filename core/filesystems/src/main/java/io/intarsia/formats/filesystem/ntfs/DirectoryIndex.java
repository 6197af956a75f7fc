package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The index of a directory's names ($I30): a B-tree with its root in the directory's record. The
 * index of reparse points ($R) has the same structure.
 */
final class DirectoryIndex {
  private static final byte[] I30 = Names.utf16("$I30");
  private static final byte[] R = Names.utf16("$R");
  private static final int MAX_DEPTH = 32;

  private final FileRecord directory;
  private final boolean hasNames;
  private final byte[] indexName;
  private final byte[] root;
  private final int blockSize;
  private final @Nullable ByteSource blocks;

  interface Visitor {
    /** The key, usually a $FILE_NAME, lies within {@code key}, starting at {@code at}. */
    void entry(long reference, byte[] key, int at) throws IOException;
  }

  DirectoryIndex(FileRecord directory) throws IOException {
    this(directory, true);
  }

  /** The index in $Extend/$Reparse, which can only be listed. */
  static DirectoryIndex ofReparsePoints(FileRecord file) throws IOException {
    return new DirectoryIndex(file, false);
  }

  private DirectoryIndex(FileRecord directory, boolean hasNames) throws IOException {
    this.directory = directory;
    this.hasNames = hasNames;
    this.indexName = hasNames ? I30 : R;
    Attribute first = directory.first(TYPE_INDEX_ROOT, indexName);
    if (first == null || !first.isResident()) {
      throw directory.malformed("directory has no index");
    }
    this.root = first.value();
    boolean fits = root.length >= ROOT_HEADER + HEADER_SIZE;
    long size = fits ? LittleEndian.u32(root, ROOT_BLOCK_SIZE) : 0;
    boolean isValid =
        Long.bitCount(size) == 1
            && size >= FIXUP_STRIDE
            && size <= MAX_BLOCK_SIZE
            && LittleEndian.i32(root, ROOT_INDEXED_TYPE) == (hasNames ? TYPE_FILE_NAME : 0);
    if (!isValid) {
      throw directory.malformed("invalid index root");
    }
    this.blockSize = (int) size;
    Stream stream = directory.stream(TYPE_INDEX_ALLOCATION, indexName);
    Volume volume = directory.volume();
    this.blocks =
        stream == null
            ? null
            : stream.open(volume, volume.pages(), "index of record " + directory.number());
  }

  /** Visits all entries in block order, skipping damaged blocks and throwing at the end. */
  void list(Visitor visitor) throws IOException {
    MalformedException damage = null;
    try {
      visit(root, ROOT_HEADER, visitor);
    } catch (MalformedException e) {
      damage = e;
    }
    Stream bitmap = directory.stream(TYPE_BITMAP, indexName);
    if (blocks != null && bitmap != null) {
      Volume volume = directory.volume();
      ByteSource bits = bitmap.open(volume, volume.pages(), "index bitmap");
      long count = Math.min(blocks.size() / blockSize, bits.size() * Byte.SIZE);
      byte[] bitmapPage = {};
      for (long block = 0; block < count; block++) {
        int bit = (int) (block % (Byte.SIZE * FIXUP_STRIDE));
        if (bit == 0) {
          long at = block / Byte.SIZE;
          bitmapPage = bits.read(at, (int) Math.min(FIXUP_STRIDE, bits.size() - at));
        }
        if (((bitmapPage[bit >> 3] >> (bit & 7)) & 1) != 0) {
          try {
            visit(block(block), BLOCK_HEADER, visitor);
          } catch (MalformedException e) {
            damage = damage == null ? e : damage;
          }
        }
      }
    }
    if (damage != null) {
      throw damage;
    }
  }

  /**
   * Visits the reparse points with at least this tag. Those of placeholders and compressed files,
   * which may be most files of a volume, are lower than those of links.
   */
  void listTagsFrom(int tag, Visitor visitor) throws IOException {
    ArrayDeque<Long> pending = new ArrayDeque<>();
    LongIntMap seen = new LongIntMap();
    visitTagsFrom(root, ROOT_HEADER, tag, pending, visitor);
    while (!pending.isEmpty()) {
      long number = pending.pop();
      byte[] block = block(number);
      if (seen.putIfAbsent(number, 0)) {
        visitTagsFrom(block, BLOCK_HEADER, tag, pending, visitor);
      }
    }
  }

  private void visitTagsFrom(
      byte[] node, int header, int tag, ArrayDeque<Long> children, Visitor visitor)
      throws IOException {
    int end = end(node, header);
    boolean last = false;
    for (int at = firstEntry(node, header);
        !last;
        at += LittleEndian.u16(node, at + ENTRY_LENGTH)) {
      last = isLast(node, at, end);
      if (last || Integer.compareUnsigned(LittleEndian.i32(node, at + ENTRY_KEY), tag) >= 0) {
        if ((LittleEndian.u16(node, at + ENTRY_FLAGS) & ENTRY_HAS_CHILD) != 0) {
          children.push(childBlock(node, at));
        }
        if (!last) {
          visitor.entry(LittleEndian.i64(node, at + ENTRY_REFERENCE), node, at + ENTRY_KEY);
        }
      }
    }
  }

  /** The block with the keys that precede an entry's. */
  private long childBlock(byte[] node, int at) {
    int entryEnd = at + LittleEndian.u16(node, at + ENTRY_LENGTH);
    return LittleEndian.i64(node, entryEnd - Long.BYTES) / (blockSize / vcnBytes());
  }

  private byte[] block(long number) throws IOException {
    ByteSource all = blocks;
    if (all == null || number < 0 || number >= all.size() / blockSize) {
      throw directory.malformed("missing index block");
    }
    byte[] block = all.read(number * blockSize, blockSize);
    String damage = Fixups.apply(block, MAGIC_INDX);
    if (damage != null) {
      throw directory.malformed("block " + number + " of its index: " + damage);
    }
    if (LittleEndian.i64(block, BLOCK_VCN) != number * (blockSize / vcnBytes())) {
      throw directory.malformed("block " + number + " of its index has the wrong block number");
    }
    return block;
  }

  /** Index VCNs count clusters, or 512-byte units if a cluster is larger than an index block. */
  private int vcnBytes() {
    int clusterSize = directory.volume().clusterSize();
    return clusterSize <= blockSize ? clusterSize : FIXUP_STRIDE;
  }

  private void visit(byte[] node, int header, Visitor visitor) throws IOException {
    int end = end(node, header);
    int at = firstEntry(node, header);
    while (!isLast(node, at, end)) {
      visitor.entry(LittleEndian.i64(node, at + ENTRY_REFERENCE), node, at + ENTRY_KEY);
      at += LittleEndian.u16(node, at + ENTRY_LENGTH);
    }
  }

  private int end(byte[] node, int header) throws IOException {
    long used = LittleEndian.u32(node, header + HEADER_USED);
    if (used > node.length - header) {
      throw directory.malformed("index node is too long");
    }
    return header + (int) used;
  }

  private int firstEntry(byte[] node, int header) throws IOException {
    long first = LittleEndian.u32(node, header + HEADER_FIRST_ENTRY);
    if (first < HEADER_SIZE || first > node.length) {
      throw directory.malformed("index node has no entries");
    }
    return header + (int) first;
  }

  /** Validates an entry, and returns whether it is the node's nameless end entry. */
  private boolean isLast(byte[] node, int at, int end) throws IOException {
    int length = at > end - ENTRY_KEY ? 0 : LittleEndian.u16(node, at + ENTRY_LENGTH);
    if (length < ENTRY_KEY || length > end - at || (length & 7) != 0) {
      throw directory.malformed("invalid index entry length");
    }
    int flags = LittleEndian.u16(node, at + ENTRY_FLAGS);
    int available = length - ((flags & ENTRY_HAS_CHILD) != 0 ? Long.BYTES : 0);
    if ((flags & ENTRY_IS_LAST) != 0) {
      if (available < ENTRY_KEY) {
        throw directory.malformed("invalid index entry length");
      }
      return true;
    }
    boolean fits =
        hasNames
            ? available >= ENTRY_KEY + NAME_CHARS
                && available >= ENTRY_KEY + NAME_CHARS + 2 * nameLength(node, at + ENTRY_KEY)
            : available >= ENTRY_KEY + REPARSE_KEY_SIZE;
    if (!fits) {
      throw directory.malformed("invalid name length in an index entry");
    }
    return false;
  }

  /** The length of a $FILE_NAME's name in UTF-16 code units. */
  static int nameLength(byte[] key, int at) {
    return key[at + NAME_LENGTH] & 0xFF;
  }

  /** A name that was found, as it is spelled in the directory. */
  record Found(long record, byte[] name) {}

  /** Looks up a UTF-16LE name, ignoring case. */
  @Nullable Found find(byte[] name, UpCase upCase) throws IOException {
    byte[] node = root;
    int header = ROOT_HEADER;
    for (int depth = 0; depth < MAX_DEPTH; depth++) {
      int end = end(node, header);
      int at = firstEntry(node, header);
      boolean last = isLast(node, at, end);
      while (!last) {
        int key = at + ENTRY_KEY;
        int units = nameLength(node, key);
        int order = upCase.compare(name, 0, name.length / 2, node, key + NAME_CHARS, units);
        if (order == 0) {
          byte[] spelled = new byte[2 * units];
          System.arraycopy(node, key + NAME_CHARS, spelled, 0, spelled.length);
          return new Found(LittleEndian.i64(node, at) & REFERENCE_MASK, spelled);
        }
        if (order < 0) {
          break;
        }
        at += LittleEndian.u16(node, at + ENTRY_LENGTH);
        last = isLast(node, at, end);
      }
      if ((LittleEndian.u16(node, at + ENTRY_FLAGS) & ENTRY_HAS_CHILD) == 0) {
        return null;
      }
      node = block(childBlock(node, at));
      header = BLOCK_HEADER;
    }
    throw directory.malformed("its index is too deep");
  }
}
