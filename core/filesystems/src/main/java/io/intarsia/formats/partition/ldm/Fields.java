package io.intarsia.formats.partition.ldm;

import io.intarsia.formats.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Reads the fields of a structure in order. Most start with their length in one byte. */
final class Fields {
  static final int SECTOR_BYTES = 512;

  /** Keeps sums of positions far from overflow. */
  private static final long MAX_SECTORS = 1L << 48;

  private final byte[] bytes;
  private int position;

  Fields(byte[] bytes) {
    this.bytes = bytes;
  }

  static MalformedException damaged(String what) {
    return new MalformedException("LDM", "its database is damaged (" + what + ")");
  }

  Fields skip(int length) throws MalformedException {
    if (length > bytes.length - position) {
      throw damaged("a record is truncated");
    }
    position += length;
    return this;
  }

  /** An unsigned number of up to 8 bytes. */
  long number(int length) throws MalformedException {
    if (length > Long.BYTES) {
      throw damaged("a number is too long");
    }
    skip(length);
    long value = 0;
    for (int at = position - length; at < position; at++) {
      value = value << 8 | (bytes[at] & 0xff);
    }
    return value;
  }

  long number() throws MalformedException {
    return number(u8());
  }

  int u8() throws MalformedException {
    return (int) number(1);
  }

  /** A number of sectors, converted to bytes. */
  long sectors(int length) throws MalformedException {
    long sectors = number(length);
    if (sectors < 0 || sectors > MAX_SECTORS) {
      throw damaged("a position is too large");
    }
    return sectors * SECTOR_BYTES;
  }

  long sectors() throws MalformedException {
    return sectors(u8());
  }

  /** Text that may be padded with zeros. What would not be safe in a path becomes {@code _}. */
  String text(int length) throws MalformedException {
    skip(length);
    String text = new String(bytes, position - length, length, StandardCharsets.ISO_8859_1);
    int end = text.indexOf(0);
    return (end < 0 ? text : text.substring(0, end)).replaceAll("[^!-~]|[/:]", "_");
  }

  String text() throws MalformedException {
    return text(u8());
  }

  String binaryUuid() throws MalformedException {
    return new UUID(number(8), number(8)).toString();
  }
}
