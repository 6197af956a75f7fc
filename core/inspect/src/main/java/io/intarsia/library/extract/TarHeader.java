package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.manifest.DirectoryEntry;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The headers of an entry of a tar archive: ustar, and before it a pax extended header for values
 * that do not fit (POSIX, {@code pax}, "pax Interchange Format"). Extended attributes are those of
 * GNU tar, {@code SCHILY.xattr.NAME}. Names keep their bytes.
 *
 * <pre>
 *   0 name 100   100 mode 8    108 uid 8       116 gid 8       124 size 12   136 mtime 12
 * 148 sum 8      156 type 1    157 link 100    257 ustar 00    329 major 8   337 minor 8
 * </pre>
 */
final class TarHeader {
  static final int BLOCK = 512;
  static final int END_BYTES = 2 * BLOCK;

  private static final int NAME_BYTES = 100;
  private static final int MAX_SMALL = 07777777;
  private static final long MAX_LARGE = 077777777777L;
  private static final byte HARD_LINK = '1';
  private static final byte PAX = 'x';

  private final ByteArrayOutputStream records = new ByteArrayOutputStream();

  private TarHeader() {}

  /** An entry's headers. Directory names end in a slash; only hard links have a {@code link}. */
  static byte[] of(byte[] name, DirectoryEntry entry, byte[] link) {
    TarHeader header = new TarHeader();
    boolean isLink = link.length > 0;
    byte[] target = entry.target();
    byte[] last =
        header.block(
            name,
            entry,
            isLink ? HARD_LINK : type(entry.type()),
            isLink || target == null ? link : target,
            isLink ? 0 : entry.size());
    return header.complete(last, entry);
  }

  /** The headers and the map of a sparse file. */
  static byte[] ofSparse(byte[] name, DirectoryEntry entry, SparseMap sparse) {
    TarHeader header = new TarHeader();
    header.record("GNU.sparse.major", bytes("1"));
    header.record("GNU.sparse.minor", bytes("0"));
    header.record("GNU.sparse.name", name);
    header.record("GNU.sparse.realsize", bytes(Long.toString(sparse.fileBytes())));
    // A reader that ignores these records must not create a wrong file under the right name.
    byte[] alias = Arrays.copyOf(joined(bytes("GNUSparseFile.0/"), entry.name()), NAME_BYTES);
    byte[] map = sparse.encode();
    long size = map.length + sparse.data().bytes();
    byte[] last =
        header.block(alias, entry, type(FileType.FILE), new byte[0], Math.min(size, MAX_LARGE));
    if (size > MAX_LARGE) {
      // Base 256, because Python's tarfile misreads a sparse member that has a size record.
      ByteBuffer.wrap(last).putInt(124, 1 << 31).putLong(128, size);
    }
    return joined(header.complete(finished(last), entry), map);
  }

  /** The number of zeros that fill the last block of some data. */
  static int padding(long dataBytes) {
    return (int) (-dataBytes & (BLOCK - 1));
  }

  private static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  private byte[] complete(byte[] last, DirectoryEntry entry) {
    for (Xattr xattr : entry.xattrs()) {
      attribute(xattr);
    }
    return records.size() == 0 ? last : withRecords(last);
  }

  private static byte type(FileType type) {
    return switch (type) {
      case FILE -> '0';
      case SYMLINK -> '2';
      case CHARACTER_DEVICE -> '3';
      case BLOCK_DEVICE -> '4';
      case DIRECTORY -> '5';
      case FIFO -> '6';
      case SOCKET -> throw new IllegalArgumentException("tar archives cannot contain sockets");
    };
  }

  private byte[] block(byte[] name, DirectoryEntry entry, byte type, byte[] link, long size) {
    byte[] block = new byte[BLOCK];
    text(block, 0, "path", name);
    number(block, 100, 7, entry.mode() & 07777);
    number(block, 108, 7, number("uid", entry.uid(), MAX_SMALL));
    number(block, 116, 7, number("gid", entry.gid(), MAX_SMALL));
    number(block, 124, 11, number("size", size, MAX_LARGE));
    number(block, 136, 11, time(entry.mtimeSeconds(), entry.mtimeNanos()));
    block[156] = type;
    text(block, 157, "linkpath", link);
    number(block, 329, 7, entry.deviceMajor() & MAX_SMALL);
    number(block, 337, 7, entry.deviceMinor() & MAX_SMALL);
    return finished(block);
  }

  private static byte[] finished(byte[] block) {
    ascii(block, 257, "ustar\00000");
    Arrays.fill(block, 148, 156, (byte) ' ');
    int sum = 0;
    for (byte b : block) {
      sum += b & 0xFF;
    }
    number(block, 148, 6, sum);
    block[154] = 0;
    return block;
  }

  /**
   * A name that is longer than its field is truncated there, and stored in full in a pax record.
   */
  private void text(byte[] block, int at, String key, byte[] text) {
    System.arraycopy(text, 0, block, at, Math.min(text.length, NAME_BYTES));
    if (text.length > NAME_BYTES) {
      record(key, text);
    }
  }

  private long number(String key, long value, long limit) {
    if (value <= limit) {
      return value;
    }
    record(key, bytes(Long.toString(value)));
    return 0;
  }

  private long time(long seconds, int nanos) {
    boolean fits = seconds >= 0 && seconds <= MAX_LARGE;
    if (!fits || nanos > 0) {
      // a time before 1970 counts its fraction backwards
      boolean borrows = seconds < 0 && nanos > 0;
      long whole = borrows ? seconds + 1 : seconds;
      int fraction = borrows ? 1_000_000_000 - nanos : nanos;
      String sign = borrows && whole == 0 ? "-" : "";
      String digits = Integer.toString(1_000_000_000 + fraction).substring(1);
      record("mtime", bytes(sign + whole + "." + digits));
    }
    return fits ? seconds : 0;
  }

  private void attribute(Xattr xattr) {
    String name = new String(xattr.name(), StandardCharsets.ISO_8859_1);
    if (!name.isEmpty() && name.indexOf(0) < 0) {
      byte[] value = PosixAcl.isAcl(name) ? PosixAcl.forKernel(xattr.value()) : xattr.value();
      record("SCHILY.xattr." + name.replace("%", "%25").replace("=", "%3D"), value);
    }
  }

  /** {@code LENGTH KEY=VALUE} and a line feed; the length counts itself. */
  private void record(String key, byte[] value) {
    byte[] text = (" " + key + "=").getBytes(StandardCharsets.ISO_8859_1);
    int rest = text.length + value.length + 1;
    int length = rest + Integer.toString(rest).length();
    length = rest + Integer.toString(length).length();
    records.writeBytes(bytes(Integer.toString(length)));
    records.writeBytes(text);
    records.writeBytes(value);
    records.write('\n');
  }

  private byte[] withRecords(byte[] last) {
    byte[] first = new byte[BLOCK];
    ascii(first, 0, "PaxHeaders/entry");
    number(first, 100, 7, 0644);
    number(first, 124, 11, records.size());
    first[156] = PAX;
    finished(first);
    int padded = Math.ceilDiv(records.size(), BLOCK) * BLOCK;
    byte[] all = Arrays.copyOf(first, BLOCK + padded + BLOCK);
    System.arraycopy(records.toByteArray(), 0, all, BLOCK, records.size());
    System.arraycopy(last, 0, all, BLOCK + padded, BLOCK);
    return all;
  }

  private static void number(byte[] block, int at, int digits, long value) {
    String octal = Long.toOctalString(value);
    ascii(block, at, "0".repeat(digits - octal.length()) + octal);
  }

  private static void ascii(byte[] block, int at, String text) {
    System.arraycopy(bytes(text), 0, block, at, text.length());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
