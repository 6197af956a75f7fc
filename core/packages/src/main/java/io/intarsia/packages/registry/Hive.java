package io.intarsia.packages.registry;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PagedSource;
import io.intarsia.packages.files.InvalidFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A hive file: a header, followed by cells that refer to each other by offset. Damage is reported
 * as {@link InvalidFileException}. Not thread-safe.
 */
public final class Hive {
  private static final int HEADER_BYTES = 4096;
  private static final int CHECKSUM = 508;
  private static final int CELL_HEADER_BYTES = 4;
  private static final int CACHE_BYTES = 4 << 20;

  /** Enough for about 10,000 programs. Without a limit, lists that share cells would multiply. */
  private static final int MAX_REFERENCES = 500_000;

  private final ByteSource source;
  private final byte[] header;
  private long referencesLeft;

  /** The source must stay open while the hive is in use. */
  public Hive(ByteSource source) throws IOException {
    if (source.size() < HEADER_BYTES) {
      throw new InvalidFileException("not a registry hive");
    }
    this.header = source.read(0, CHECKSUM + 4);
    if (!new String(header, 0, 4, StandardCharsets.ISO_8859_1).equals("regf")) {
      throw new InvalidFileException("not a registry hive");
    }
    long major = LittleEndian.u32(header, 20);
    if (major != 1) {
      throw new InvalidFileException("unsupported registry hive version " + major);
    }
    this.source = new PagedSource(source, CACHE_BYTES);
    this.referencesLeft = Math.min(MAX_REFERENCES, source.size());
  }

  /** Whether Windows would apply the transaction logs before it used this hive. */
  public boolean isDirty() {
    int sum = 0;
    for (int at = 0; at < CHECKSUM; at += 4) {
      sum ^= LittleEndian.i32(header, at);
    }
    int stored = LittleEndian.i32(header, CHECKSUM);
    // Windows avoids the checksums 0 and -1.
    boolean isValid = stored == sum || (sum == 0 && stored == 1) || (sum == -1 && stored == -2);
    return !isValid || LittleEndian.i32(header, 4) != LittleEndian.i32(header, 8);
  }

  public Key root() throws IOException {
    return new Key(this, LittleEndian.u32(header, 36));
  }

  /** The number of bytes that a cell can hold. */
  long capacity(long cell) throws IOException {
    long at = HEADER_BYTES + cell;
    if (at + CELL_HEADER_BYTES > source.size()) {
      throw damaged(cell);
    }
    // A cell that is in use has a negative size.
    long size = -(long) LittleEndian.i32(source.read(at, CELL_HEADER_BYTES), 0);
    if (size < CELL_HEADER_BYTES || at + size > source.size()) {
      throw damaged(cell);
    }
    return size - CELL_HEADER_BYTES;
  }

  /** Reads a part of a cell. */
  byte[] read(long cell, int offset, int length) throws IOException {
    if ((long) offset + length > capacity(cell)) {
      throw damaged(cell);
    }
    return source.read(HEADER_BYTES + cell + CELL_HEADER_BYTES + offset, length);
  }

  /** Reads the start of a cell, which must have this signature. */
  byte[] record(long cell, String signature, int length) throws IOException {
    byte[] bytes = read(cell, 0, length);
    if (!signature(bytes).equals(signature)) {
      throw damaged(cell);
    }
    return bytes;
  }

  /** Reads a list of references to other cells, {@code stride} bytes apart. */
  long[] references(long cell, int offset, long count, int stride) throws IOException {
    if (count > referencesLeft) {
      throw new InvalidFileException("the hive has too many keys and values");
    }
    referencesLeft -= count;
    byte[] bytes = read(cell, offset, (int) count * stride);
    long[] cells = new long[(int) count];
    for (int i = 0; i < cells.length; i++) {
      cells[i] = LittleEndian.u32(bytes, i * stride);
    }
    return cells;
  }

  /**
   * Reads the name of a key or value, or its start if it is longer than Windows allows for a key.
   */
  String name(long cell, int offset, int length, boolean isLatin1) throws IOException {
    return new String(
        read(cell, offset, Math.min(length, 512)),
        isLatin1 ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_16LE);
  }

  static String signature(byte[] record) {
    return new String(record, 0, 2, StandardCharsets.ISO_8859_1);
  }

  static InvalidFileException damaged(long cell) {
    return new InvalidFileException("the hive is damaged at offset " + (HEADER_BYTES + cell));
  }
}
