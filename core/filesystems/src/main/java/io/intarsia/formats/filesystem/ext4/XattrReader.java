package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The extended attributes of an inode: those after its fields, then those in the block that
 * i_file_acl names. Values may be stored in inodes of their own (ea_inode).
 */
final class XattrReader {
  private static final int SYSTEM_INDEX = 7;
  private static final byte[] INLINE_DATA = {'d', 'a', 't', 'a'};

  /** The total for one inode; far more than Linux allows. */
  private static final int MAX_TOTAL_VALUES = 16 << 20;

  private final Volume volume;
  private final RawInode inode;
  private int totalValues;

  XattrReader(Volume volume, RawInode inode) {
    this.volume = volume;
    this.inode = inode;
  }

  /** The visible attributes, sorted by name. Of duplicates the first wins, as in Linux. */
  List<Xattr> list() throws IOException {
    List<Xattr> found = new ArrayList<>();
    visit((index, name, region, entry, values) -> {
      byte @Nullable [] fullName = fullName(index, name);
      if (fullName != null) {
        found.add(new Xattr(fullName, value(region, entry, values)));
      }
      return true;
    });
    if (found.size() < 2) {
      return List.copyOf(found);
    }
    found.sort(Xattr.BY_NAME);
    List<Xattr> distinct = new ArrayList<>(found.size());
    for (Xattr attribute : found) {
      if (distinct.isEmpty() || !Arrays.equals(distinct.getLast().name(), attribute.name())) {
        distinct.add(attribute);
      }
    }
    return List.copyOf(distinct);
  }

  /** The value of system.data, or null when the inode itself does not hold one. */
  byte @Nullable [] inlineData() throws IOException {
    byte @Nullable [][] found = {null};
    if (inode.extraSize() > 0) {
      inInode((index, name, region, entry, values) -> {
        boolean wanted = index == SYSTEM_INDEX && Arrays.equals(name, INLINE_DATA);
        if (wanted) {
          check(LittleEndian.u32(region, entry + E_VALUE_INUM) == 0, "inline data");
          found[0] = value(region, entry, values);
        }
        return !wanted;
      });
    }
    return found[0];
  }

  /** Takes an entry; {@code values} is where value offsets count from. False ends the visit. */
  private interface EntryVisitor {
    boolean entry(int index, byte[] name, byte[] region, int entry, int values) throws IOException;
  }

  private void visit(EntryVisitor visitor) throws IOException {
    if (inode.extraSize() > 0 && !inInode(visitor)) {
      return;
    }
    if (inode.fileAcl() != 0) {
      byte[] block = volume.block(inode.fileAcl(), "inode " + inode.number() + ": attributes");
      boolean checksumMatches = volume.checksums().attributesAreValid(inode.fileAcl(), block);
      volume.countChecksum(checksumMatches, WrongChecksums.Kind.ATTRIBUTES, inode.fileAcl());
      check(LittleEndian.i32(block, 0) == XATTR_MAGIC, "magic");
      check(LittleEndian.i32(block, H_BLOCKS) == 1, "block count");
      entries(block, XATTR_BLOCK_HEADER_SIZE, 0, visitor);
    }
  }

  private boolean inInode(EntryVisitor visitor) throws IOException {
    byte[] bytes = inode.bytes();
    int header = GOOD_OLD_INODE_SIZE + inode.extraSize();
    check(header <= bytes.length && header % Integer.BYTES == 0, "place");
    if (header + XATTR_IBODY_HEADER_SIZE + Integer.BYTES > bytes.length
        || LittleEndian.i32(bytes, header) != XATTR_MAGIC) {
      return true;
    }
    int first = header + XATTR_IBODY_HEADER_SIZE;
    return entries(bytes, first, first, visitor);
  }

  /** Visits the entries, after validating all of them, as in Linux ({@code check_xattrs}). */
  private boolean entries(byte[] region, int first, int values, EntryVisitor visitor)
      throws IOException {
    int end = first;
    while (LittleEndian.i32(region, end) != 0) {
      end = next(region, end);
      check(end + Integer.BYTES <= region.length, "entry");
    }
    for (int at = first; at < end; at = next(region, at)) {
      checkValue(region, at, values, end + Integer.BYTES);
    }
    for (int at = first; at < end; at = next(region, at)) {
      int nameEnd = at + E_NAME + (region[at + E_NAME_LEN] & 0xFF);
      byte[] name = Arrays.copyOfRange(region, at + E_NAME, nameEnd);
      if (!visitor.entry(region[at + E_NAME_INDEX] & 0xFF, name, region, at, values)) {
        return false;
      }
    }
    return true;
  }

  private static int next(byte[] region, int entry) {
    return entry + E_NAME + padded(region[entry + E_NAME_LEN] & 0xFF);
  }

  private static int padded(int length) {
    return (length + 3) & ~3;
  }

  /** A value must follow the entries and, with its padding, fit in the region. */
  private void checkValue(byte[] region, int entry, int values, int namesEnd) throws IOException {
    long size = LittleEndian.u32(region, entry + E_VALUE_SIZE);
    check(size <= XATTR_VALUE_MAX, "value size");
    if (size > 0 && LittleEndian.u32(region, entry + E_VALUE_INUM) == 0) {
      int start = values + LittleEndian.u16(region, entry + E_VALUE_OFFS);
      check(start >= namesEnd && start + padded((int) size) <= region.length, "value");
    }
  }

  private byte[] value(byte[] region, int entry, int values) throws IOException {
    int size = LittleEndian.i32(region, entry + E_VALUE_SIZE);
    totalValues += size;
    check(totalValues <= MAX_TOTAL_VALUES, "total size");
    long valueInode = LittleEndian.u32(region, entry + E_VALUE_INUM);
    if (valueInode != 0) {
      return valueInInode(valueInode, size);
    }
    int start = values + LittleEndian.u16(region, entry + E_VALUE_OFFS);
    return size == 0 ? new byte[0] : Arrays.copyOfRange(region, start, start + size);
  }

  private byte[] valueInInode(long number, int size) throws IOException {
    check(volume.superblock().features().hasIncompat(INCOMPAT_EA_INODE), "value inode");
    RawInode holder = volume.namedInode(number);
    check(holder.has(FLAG_EA_INODE) && !holder.has(FLAG_INLINE_DATA), "value inode");
    check(holder.size() == size, "value size");
    return FileExtents.open(volume, holder).read(0, size);
  }

  /** As getfattr shows it, or null when Linux does not show it. */
  private static byte @Nullable [] fullName(int index, byte[] name) {
    String prefix =
        switch (index) {
          case 1 -> "user.";
          case 2 -> "system.posix_acl_access";
          case 3 -> "system.posix_acl_default";
          case 4 -> "trusted.";
          case 5 -> "lustre.";
          case 6 -> "security.";
          case SYSTEM_INDEX -> Arrays.equals(name, INLINE_DATA) ? "" : "system.";
          case 8 -> "system.richacl";
          case 10 -> "gnu.";
          default -> "";
        };
    return prefix.isEmpty() ? null : EntryNames.prefixed(prefix, name);
  }

  private void check(boolean valid, String what) throws IOException {
    if (!valid) {
      throw volume.malformed("inode " + inode.number() + ": attributes: bad " + what);
    }
  }
}
