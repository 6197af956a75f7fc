package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Unpacking;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists a zip archive (PKWARE's APPNOTE.TXT) by its central directory.
 *
 * <pre>
 *   end of directory             entry of the directory       after it: name, extra fields, comment
 *    0 "PK" 5 6                   0 "PK" 1 2                   extra field 1 has, of size, packed size
 *    4 u16 number of this disk    8 u16 flags                  and offset, u64 for each that is -1
 *   10 u16 entries               10 u16 method
 *   12 u32 directory's size      16 u32 CRC-32                 64-bit end of directory
 *   16 u32 its offset            20 u32 packed size             0 "PK" 6 6
 *   20 u16 comment               24 u32 size                   32 u64 entries
 *                                28 u16 name                   40 u64 directory's size
 *   20 bytes before it perhaps   30 u16 extra fields           48 u64 its offset
 *    0 "PK" 6 7                  32 u16 comment
 *    8 u64 64-bit end            42 u32 local header
 * </pre>
 */
public final class ZipReader {
  private static final long LOCAL = 0x04034B50;
  private static final long ENTRY = 0x02014B50;
  private static final long END = 0x06054B50;
  private static final long END64 = 0x06064B50;
  private static final long END64_LOCATOR = 0x07064B50;
  private static final long SPANNED = 0x08074B50;
  private static final int END_BYTES = 22;
  private static final int END64_BYTES = 56;
  private static final int LOCATOR_BYTES = 20;
  private static final int ENTRY_BYTES = 46;
  private static final int MAX_COMMENT_BYTES = 0xFFFF;
  private static final int MAX_DIRECTORY_BYTES = 8 << 20;
  private static final int MAX_ENTRIES = 16_384;
  private static final int ENCRYPTED = 1;
  private static final long IN_EXTRA = 0xFFFFFFFFL;

  private final ByteSource file;
  private final Unpacking unpacking;

  private ZipReader(ByteSource file, Unpacking unpacking) {
    this.file = file;
    this.unpacking = unpacking;
  }

  public static boolean isZip(ByteSource file) throws IOException {
    if (file.size() < END_BYTES) {
      return false;
    }
    long magic = LittleEndian.u32(file.read(0, Integer.BYTES), 0);
    return magic == LOCAL || magic == END || magic == SPANNED;
  }

  /** All regular files in directory order, except macOS metadata. */
  public static List<ArchiveMember> list(ByteSource file, Unpacking unpacking) throws IOException {
    return new ZipReader(file, unpacking).list();
  }

  /** The location of the central directory, and the shift to apply to all recorded offsets. */
  private record Directory(long offset, long size, long shift) {}

  private List<ArchiveMember> list() throws IOException {
    Directory directory = directory();
    if (directory.size > MAX_DIRECTORY_BYTES) {
      throw new UnsupportedException(
          file.description(),
          "the zip archive's central directory exceeds "
              + (MAX_DIRECTORY_BYTES >> 20)
              + " MiB; "
              + Archives.UNPACK_IT);
    }
    byte[] bytes = file.read(directory.offset, (int) directory.size);
    List<ArchiveMember> members = new ArrayList<>();
    int count = 0;
    for (int at = 0; at + ENTRY_BYTES <= bytes.length; ) {
      int name = LittleEndian.u16(bytes, at + 28);
      int extra = LittleEndian.u16(bytes, at + 30);
      int next = at + ENTRY_BYTES + name + extra + LittleEndian.u16(bytes, at + 32);
      if (LittleEndian.u32(bytes, at) != ENTRY || next > bytes.length) {
        throw damaged();
      }
      if (++count > MAX_ENTRIES) {
        throw new UnsupportedException(
            file.description(),
            "the archive has more than " + MAX_ENTRIES + " files; " + Archives.UNPACK_IT);
      }
      String path =
          new String(bytes, at + ENTRY_BYTES, name, StandardCharsets.UTF_8).replace('\\', '/');
      if (!path.endsWith("/") && !Archives.isMacOsMetadata(path)) {
        members.add(member(path, bytes, at, directory.shift));
      }
      at = next;
    }
    return members;
  }

  private MalformedException damaged() {
    return new MalformedException(
        file.description(),
        "the zip archive's central directory is damaged or missing; " + Archives.NO_ARCHIVE);
  }

  private Directory directory() throws IOException {
    int length = (int) Math.min(file.size(), END_BYTES + MAX_COMMENT_BYTES);
    long start = file.size() - length;
    byte[] tail = file.read(start, length);
    int at = length - END_BYTES;
    while (at >= 0
        && (LittleEndian.u32(tail, at) != END
            || LittleEndian.u16(tail, at + 20) > length - END_BYTES - at)) {
      at--;
    }
    if (at < 0) {
      throw damaged();
    }
    if (LittleEndian.u16(tail, at + 4) != 0 && LittleEndian.u16(tail, at + 4) != 0xFFFF) {
      throw new UnsupportedException(
          file.description(), "the file is one part of a split zip archive; " + Archives.UNPACK_IT);
    }
    return directory(start + at, LittleEndian.u32(tail, at + 12), LittleEndian.u32(tail, at + 16));
  }

  /** The directory ends where the end record, or the 64-bit one before it, begins. */
  private Directory directory(long end, long size, long stated) throws IOException {
    long locator = end - LOCATOR_BYTES;
    if (locator >= END64_BYTES) {
      byte[] locatorBytes = file.read(locator, LOCATOR_BYTES);
      long end64 = locator - END64_BYTES;
      byte[] large = file.read(end64, END64_BYTES);
      if (LittleEndian.u32(locatorBytes, 0) == END64_LOCATOR
          && LittleEndian.u32(large, 0) == END64) {
        return checked(end64, LittleEndian.i64(large, 40), LittleEndian.i64(large, 48));
      }
    }
    return checked(end, size, stated);
  }

  private Directory checked(long end, long size, long stated) throws MalformedException {
    if (size < 0 || size > end || stated < 0 || stated > end - size) {
      throw damaged();
    }
    return new Directory(end - size, size, end - size - stated);
  }

  private ArchiveMember member(String name, byte[] bytes, int at, long shift) throws IOException {
    long compressedSize = LittleEndian.u32(bytes, at + 20);
    long size = LittleEndian.u32(bytes, at + 24);
    long offset = LittleEndian.u32(bytes, at + 42);
    int extra = at + ENTRY_BYTES + LittleEndian.u16(bytes, at + 28);
    int end = extra + LittleEndian.u16(bytes, at + 30);
    while (extra + 4 <= end && LittleEndian.u16(bytes, extra) != 1) {
      extra += 4 + LittleEndian.u16(bytes, extra + 2);
    }
    int next = extra + 4;
    if (size == IN_EXTRA && next + 8 <= end) {
      size = LittleEndian.i64(bytes, next);
      next += 8;
    }
    if (compressedSize == IN_EXTRA && next + 8 <= end) {
      compressedSize = LittleEndian.i64(bytes, next);
      next += 8;
    }
    if (offset == IN_EXTRA && next + 8 <= end) {
      offset = LittleEndian.i64(bytes, next);
    }
    if (size < 0 || offset < 0 || !Ranges.fits(offset + shift, compressedSize, file.size())) {
      throw damaged();
    }
    boolean encrypted = (LittleEndian.u16(bytes, at + 8) & ENCRYPTED) != 0;
    return new ZipMember(
        name,
        size,
        encrypted ? ZipMember.ENCRYPTED : LittleEndian.u16(bytes, at + 10),
        LittleEndian.u32(bytes, at + 16),
        file,
        offset + shift,
        compressedSize,
        unpacking);
  }
}
