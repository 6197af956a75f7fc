package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Lists a tar archive (POSIX.1 pax, ustar, GNU, and those before them).
 *
 * <pre>
 *    0 name of 100 bytes    148 checksum, octal    257 "ustar"
 *  124 size, octal          156 kind               345 prefix of 155 bytes
 *
 *  GNU, sparse: 386 four parts (offset and length, octal), 482 more parts follow, 483 size;
 *               a block with more has 21 parts, and at 504 whether yet more follow
 * </pre>
 *
 * Of sparse files with pax headers, versions 0.1 and 1.0 are read.
 */
public final class TarReader {
  private static final int BLOCK = 512;
  private static final int NAME_BYTES = 100;
  private static final int SIZE_OFFSET = 124;
  private static final int NUMBER_BYTES = 12;
  private static final int CHECKSUM_OFFSET = 148;
  private static final int CHECKSUM_BYTES = 8;
  private static final int TYPEFLAG_OFFSET = 156;
  private static final int MAGIC_OFFSET = 257;
  private static final int PREFIX_OFFSET = 345;
  private static final int PREFIX_BYTES = 155;
  private static final int PARTS_OFFSET = 386;
  private static final int PARTS = 4;
  private static final int IS_EXTENDED_OFFSET = 482;
  private static final int REAL_SIZE_OFFSET = 483;
  private static final int PARTS_PER_BLOCK = 21;
  private static final int BLOCK_IS_EXTENDED_OFFSET = 504;
  private static final int BOOT_SIGNATURE_OFFSET = 510;
  private static final int MAX_PADDING_BYTES = 2 << 20;
  private static final int MAX_HEADERS = 16_384;
  private static final int MAX_EXTENSION_BYTES = 1 << 20;

  /** Keys of pax headers. */
  private static final String PATH = "path";

  private static final String SPARSE = "GNU.sparse.";
  private static final String SPARSE_MAP = SPARSE + "map";

  private final ByteSource file;
  private final List<ArchiveMember> members = new ArrayList<>();

  /** The extended header values that apply to the next member. */
  private final Map<String, String> extended = new HashMap<>();

  private int headers;

  /** The total number of regions in all sparse members. */
  private int parts;

  private TarReader(ByteSource file) {
    this.file = file;
  }

  /** Whether a file begins with the header of a member; a bootable disk does not. */
  public static boolean isTar(ByteSource file) throws IOException {
    if (file.size() < BLOCK) {
      return false;
    }
    byte[] header = file.read(0, BLOCK);
    boolean boots =
        header[BOOT_SIGNATURE_OFFSET] == 0x55 && header[BOOT_SIGNATURE_OFFSET + 1] == (byte) 0xAA;
    return !boots && header[0] != 0 && hasValidChecksum(header);
  }

  /** All regular files in order, except macOS metadata. Invalid headers are malformed. */
  public static List<ArchiveMember> list(ByteSource file) throws IOException {
    TarReader reader = new TarReader(file);
    reader.read();
    return reader.members;
  }

  private void read() throws IOException {
    long position = 0;
    while (position + BLOCK <= file.size()) {
      byte[] header = file.read(position, BLOCK);
      if (Zeros.isZero(header, 0, BLOCK)) {
        requireEnd(position);
        return;
      }
      if (++headers > MAX_HEADERS) {
        throw new UnsupportedException(
            file.description(),
            "the archive has more than " + MAX_HEADERS + " files; " + Archives.UNPACK_IT);
      }
      position = next(position, header);
    }
  }

  /** Members follow an end marker if archives were concatenated. */
  private void requireEnd(long marker) throws IOException {
    long end = Math.min(file.size(), marker + MAX_PADDING_BYTES);
    for (long at = marker; at + BLOCK <= end; at += BLOCK) {
      if (hasValidChecksum(file.read(at, BLOCK))) {
        throw new UnsupportedException(
            file.description(),
            "the archive has more members after its end; unpack it with 'tar --ignore-zeros' and check in each disk; "
                + Archives.NO_ARCHIVE);
      }
    }
  }

  private long next(long position, byte[] header) throws IOException {
    if (!hasValidChecksum(header)) {
      throw new MalformedException(
          file.description(),
          "the tar header at byte " + position + " is damaged; " + Archives.NO_ARCHIVE);
    }
    char kind = (char) (header[TYPEFLAG_OFFSET] & 0xFF);
    boolean extension = kind == 'x' || kind == 'g' || kind == 'L' || kind == 'K';
    String longSize = extension ? null : extended.get("size");
    long size = longSize == null ? number(header, SIZE_OFFSET) : number(longSize, 10);
    long[] map = kind == 'S' ? parts(position, header) : new long[0];
    long data = position + BLOCK + partBlocks(map.length / 2) * BLOCK;
    if (!Ranges.fits(data, size, file.size())) {
      throw new MalformedException(
          file.description(), "the tar member at byte " + position + " is truncated");
    }
    switch (kind) {
      case 'x' -> readPax(extension(data, size));
      case 'L' -> extended.put(PATH, text(extension(data, size), 0, (int) size));
      case '0', '\0', '7' -> add(header, file.slice(name(header), data, size));
      case 'S' -> {
        ByteSource stored = file.slice(name(header), data, size);
        add(header, sparse(stored, map, number(header, REAL_SIZE_OFFSET)));
      }
      case 'M' ->
          throw new UnsupportedException(
              file.description(),
              "the file is one part of a multi-volume archive; " + Archives.UNPACK_IT);
      default -> {}
    }
    if (!extension) {
      extended.clear();
    }
    return data + (size + BLOCK - 1) / BLOCK * BLOCK;
  }

  private void add(byte[] header, ByteSource stored) throws IOException {
    String name = name(header);
    if (!name.endsWith("/") && !Archives.isMacOsMetadata(name)) {
      members.add(new TarMember(name, expanded(stored)));
    }
  }

  /** Blocks of parts that follow the header of an old sparse member. */
  private static long partBlocks(int parts) {
    return Math.max(0, parts - PARTS + PARTS_PER_BLOCK - 1) / PARTS_PER_BLOCK;
  }

  /** All slots, including unused ones, which become empty parts at the member's end. */
  private long[] parts(long position, byte[] header) throws IOException {
    LongStream.Builder parts = LongStream.builder();
    long end = addParts(header, PARTS_OFFSET, PARTS, 0, parts);
    boolean more = header[IS_EXTENDED_OFFSET] != 0;
    int count = PARTS;
    for (long at = position + BLOCK; more; at += BLOCK) {
      count += PARTS_PER_BLOCK;
      if (!Ranges.fits(at, BLOCK, file.size()) || count > SparseParts.MAX_PARTS) {
        throw new MalformedException(file.description(), "a sparse file map is damaged");
      }
      byte[] block = file.read(at, BLOCK);
      end = addParts(block, 0, PARTS_PER_BLOCK, end, parts);
      more = block[BLOCK_IS_EXTENDED_OFFSET] != 0;
    }
    return parts.build().toArray();
  }

  private long addParts(byte[] block, int offset, int count, long before, LongStream.Builder parts)
      throws IOException {
    long end = before;
    for (int i = 0; i < count; i++) {
      int at = offset + 2 * NUMBER_BYTES * i;
      long length = number(block, at + NUMBER_BYTES);
      long start = length == 0 ? end : number(block, at);
      parts.add(start).add(length);
      end = start + length;
    }
    return end;
  }

  /** A member whose pax header says that it is sparse, with its holes; any other as it is. */
  private ByteSource expanded(ByteSource stored) throws IOException {
    String size = extended.getOrDefault(SPARSE + "realsize", extended.get(SPARSE + "size"));
    if (size == null) {
      return stored;
    }
    String map = extended.get(SPARSE_MAP);
    if (map != null) {
      String[] numbers = map.split(",", 2 * SparseParts.MAX_PARTS);
      long[] parts = new long[numbers.length & -2];
      for (int i = 0; i < parts.length; i++) {
        parts[i] = number(numbers[i], 10);
      }
      return sparse(stored, parts, number(size, 10));
    }
    return withLeadingMap(stored, number(size, 10));
  }

  /** Version 1.0: the number of parts and then their numbers, a line each, up to a whole block. */
  private ByteSource withLeadingMap(ByteSource stored, long size) throws IOException {
    long[] parts = new long[0];
    int read = -1;
    long number = 0;
    long position = 0;
    while (read < parts.length) {
      if (!Ranges.fits(position, BLOCK, stored.size())) {
        throw new MalformedException(file.description(), "a sparse file map is damaged");
      }
      byte[] block = stored.read(position, BLOCK);
      position += BLOCK;
      for (int i = 0; i < BLOCK && read < parts.length; i++) {
        if (block[i] >= '0' && block[i] <= '9' && number < Long.MAX_VALUE / 10 - 1) {
          number = 10 * number + block[i] - '0';
        } else if (block[i] != '\n' || (read < 0 && number > SparseParts.MAX_PARTS)) {
          throw new MalformedException(file.description(), "a sparse file map is damaged");
        } else if (read < 0) {
          parts = new long[2 * (int) number];
          read = 0;
          number = 0;
        } else {
          parts[read++] = number;
          number = 0;
        }
      }
    }
    return sparse(stored.slice("data", position, stored.size() - position), parts, size);
  }

  private ByteSource sparse(ByteSource stored, long[] map, long size) throws IOException {
    parts += map.length / 2;
    if (parts > SparseParts.MAX_PARTS) {
      throw new UnsupportedException(
          file.description(),
          "the archive's sparse files have more than "
              + SparseParts.MAX_PARTS
              + " extents; "
              + Archives.UNPACK_IT);
    }
    return SparseParts.open(stored, map, size);
  }

  private byte[] extension(long position, long size) throws IOException {
    if (size > MAX_EXTENSION_BYTES) {
      throw new UnsupportedException(
          file.description(),
          "a tar header exceeds " + (MAX_EXTENSION_BYTES >> 20) + " MiB; " + Archives.UNPACK_IT);
    }
    return file.read(position, (int) size);
  }

  /** Records {@code length key=value\n}, where the length is that of the record. */
  private void readPax(byte[] records) throws IOException {
    int at = 0;
    while (at < records.length && records[at] != 0) {
      int length = 0;
      int start = at;
      while (start < records.length && records[start] >= '0' && records[start] <= '9') {
        length = Math.min(records.length + 1, 10 * length + records[start++] - '0');
      }
      int end = at + length;
      if (end > records.length || end <= start + 1 || records[start] != ' ') {
        throw new MalformedException(file.description(), "a pax header in the archive is damaged");
      }
      String record = new String(records, start + 1, end - start - 2, StandardCharsets.UTF_8);
      int equals = record.indexOf('=');
      extended.put(record.substring(0, Math.max(0, equals)), record.substring(equals + 1));
      at = end;
    }
  }

  private String name(byte[] header) {
    String named = extended.getOrDefault(SPARSE + "name", extended.get(PATH));
    String name = named == null ? shortName(header) : named;
    return name.startsWith("./") ? name.substring(2) : name;
  }

  private static String shortName(byte[] header) {
    String name = text(header, 0, NAME_BYTES);
    boolean posix = header[MAGIC_OFFSET + 5] == 0;
    String prefix = posix ? text(header, PREFIX_OFFSET, PREFIX_BYTES) : "";
    return prefix.isEmpty() ? name : prefix + "/" + name;
  }

  private static String text(byte[] bytes, int offset, int length) {
    int end = offset;
    while (end < offset + length && bytes[end] != 0) {
      end++;
    }
    return new String(bytes, offset, end - offset, StandardCharsets.UTF_8);
  }

  /** Parses octal digits, or a base-256 number if the high bit of the first byte is set. */
  private long number(byte[] header, int offset) throws IOException {
    if ((header[offset] & 0x80) == 0) {
      return number(text(header, offset, NUMBER_BYTES).strip(), 8);
    }
    long number = header[offset] & 0x7F;
    for (int i = 1; i < NUMBER_BYTES; i++) {
      if (number >>> 55 != 0) {
        throw new MalformedException(file.description(), "invalid tar member size");
      }
      number = (number << 8) | (header[offset + i] & 0xFF);
    }
    return number;
  }

  private long number(String digits, int radix) throws MalformedException {
    try {
      return digits.isEmpty() ? 0 : Long.parseUnsignedLong(digits, radix);
    } catch (NumberFormatException e) {
      throw new MalformedException(file.description(), "invalid number in a tar header: " + digits);
    }
  }

  private static boolean hasValidChecksum(byte[] header) {
    long sum = 0;
    for (int i = 0; i < BLOCK; i++) {
      boolean own = i >= CHECKSUM_OFFSET && i < CHECKSUM_OFFSET + CHECKSUM_BYTES;
      sum += own ? ' ' : header[i] & 0xFF;
    }
    String stated = text(header, CHECKSUM_OFFSET, CHECKSUM_BYTES).strip();
    try {
      return Long.parseLong(stated, 8) == sum;
    } catch (NumberFormatException e) {
      return false;
    }
  }
}
