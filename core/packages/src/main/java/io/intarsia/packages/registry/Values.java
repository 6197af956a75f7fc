package io.intarsia.packages.registry;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The values of a key. Names are matched without regard to case. */
public final class Values {
  private static final int NAME = 20;
  private static final int LATIN1_NAME = 1;

  /** A flag in the length: the data is in the field that would otherwise refer to it. */
  private static final long INLINE = 1L << 31;

  /** More than {@link TextFile#value} keeps, and less than one segment of big data. */
  private static final int MAX_BYTES = 4096;

  private static final int REG_SZ = 1;
  private static final int REG_EXPAND_SZ = 2;
  private static final int REG_DWORD = 4;
  private static final int REG_DWORD_BIG_ENDIAN = 5;
  private static final int REG_MULTI_SZ = 7;
  private static final int REG_QWORD = 11;

  private final Hive hive;
  private final Map<String, Long> cells = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  Values(Hive hive, long[] values) throws IOException {
    this.hive = hive;
    for (long cell : values) {
      byte[] record = hive.record(cell, "vk", NAME);
      boolean isLatin1 = (LittleEndian.u16(record, 16) & LATIN1_NAME) != 0;
      cells.putIfAbsent(hive.name(cell, NAME, LittleEndian.u16(record, 2), isLatin1), cell);
    }
  }

  /**
   * A string as {@link TextFile#value} shortens it, or a number in decimal. Empty if the value is
   * missing or has another type.
   */
  public String text(String name) throws IOException {
    Long cell = cells.get(name);
    if (cell == null) {
      return "";
    }
    byte[] record = hive.record(cell, "vk", NAME);
    byte[] data = start(cell, record);
    return switch (LittleEndian.i32(record, 12)) {
      case REG_SZ, REG_EXPAND_SZ, REG_MULTI_SZ -> string(data);
      case REG_DWORD -> data.length < 4 ? "" : Long.toString(LittleEndian.u32(data, 0));
      case REG_DWORD_BIG_ENDIAN -> data.length < 4 ? "" : Long.toString(BigEndian.u32(data, 0));
      case REG_QWORD -> data.length < 8 ? "" : Long.toUnsignedString(LittleEndian.i64(data, 0));
      default -> "";
    };
  }

  /** Installers may omit the terminator, or leave garbage after it. */
  private static String string(byte[] data) {
    String text = new String(data, 0, data.length & ~1, StandardCharsets.UTF_16LE);
    int end = text.indexOf(0);
    return TextFile.value(end < 0 ? text : text.substring(0, end));
  }

  /** The first {@link #MAX_BYTES} of a value's data. */
  private byte[] start(long cell, byte[] record) throws IOException {
    long length = LittleEndian.u32(record, 4);
    if (length == 0 || length >= INLINE) {
      if (length > INLINE + 4) {
        throw Hive.damaged(cell);
      }
      return Arrays.copyOfRange(record, 8, 8 + (int) (length & ~INLINE));
    }
    long data = LittleEndian.u32(record, 8);
    if (length > hive.capacity(data)) {
      long segments = LittleEndian.u32(hive.record(data, "db", 8), 4);
      data = hive.references(segments, 0, 1, 4)[0];
    }
    return hive.read(data, 0, (int) Math.min(length, MAX_BYTES));
  }
}
