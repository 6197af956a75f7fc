package io.intarsia.store.record;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.RecordLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.util.Arrays;

/** The name and encoding of a record's file. Specified in docs/internals/formats/record.md. */
public final class RecordFile {
  public static final String PREFIX = "records/";

  static final int HEADER_LENGTH = 32;
  static final int OVERHEAD = HEADER_LENGTH + 8;

  private static final int HEADER_CHECKSUM = 24;
  private static final String SUFFIX = ".rec";
  private static final int DIGITS = 16;
  private static final String MAGIC = "INTRECD\n";

  private RecordFile() {}

  public static String key(long number) {
    String digits = Long.toString(number);
    return PREFIX + "0".repeat(DIGITS - digits.length()) + digits + SUFFIX;
  }

  /** The key of a record's spare copy. */
  public static String copyKey(long number) {
    return key(number).replace(SUFFIX, BlobStore.COPY_SUFFIX);
  }

  /** The number in the key of a record or of its copy; 0 for any other key. */
  public static long numberOfEither(String key) {
    return Math.max(number(key), numberOfCopy(key));
  }

  /** The number in the key of a record's copy; 0 for any other key. */
  public static long numberOfCopy(String key) {
    return number(key, BlobStore.COPY_SUFFIX);
  }

  /** The number of a record's key; 0 if it is not the key of a record. */
  public static long number(String key) {
    return number(key, SUFFIX);
  }

  private static long number(String key, String suffix) {
    int end = PREFIX.length() + DIGITS;
    if (key.length() != end + suffix.length() || !key.startsWith(PREFIX) || !key.endsWith(suffix)) {
      return 0;
    }
    long number = 0;
    for (int i = PREFIX.length(); i < end; i++) {
      int digit = key.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return 0;
      }
      number = number * 10 + digit;
    }
    return number;
  }

  static byte[] encode(long number, byte[] payload, int version) {
    byte[] bytes = new byte[OVERHEAD + payload.length];
    Magic.put(bytes, MAGIC, version);
    LittleEndian.put32(bytes, 12, payload.length);
    LittleEndian.put64(bytes, 16, number);
    LittleEndian.put64(bytes, HEADER_CHECKSUM, TwinCrc.of(bytes, 0, HEADER_CHECKSUM));
    System.arraycopy(payload, 0, bytes, HEADER_LENGTH, payload.length);
    int end = HEADER_LENGTH + payload.length;
    LittleEndian.put64(bytes, end, TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  /** Throws if a record or its copy is missing, damaged or of an unknown version. */
  public static void check(BlobStore blobs, String key) throws IOException {
    decode(key, numberOfEither(key), Blobs.readAll(blobs, key, OVERHEAD + RecordLog.MAX_PAYLOAD));
  }

  /** The payload. */
  static byte[] decode(long number, byte[] bytes) throws StoreException {
    return decode(key(number), number, bytes);
  }

  /** The payload of the record or copy that was read from {@code key}. */
  static byte[] decode(String key, long number, byte[] bytes) throws StoreException {
    if (bytes.length < OVERHEAD) {
      throw new DamagedException(key, "the file is truncated");
    }
    int version = Math.clamp(Magic.version(bytes), RecordLog.VERSION, RecordLog.NEWEST_VERSION);
    Magic.check(key, bytes, MAGIC, version, HEADER_CHECKSUM);
    int end = bytes.length - 8;
    if (TwinCrc.of(bytes, 0, end) != LittleEndian.i64(bytes, end)) {
      throw new DamagedException(key, "checksum mismatch");
    }
    if (LittleEndian.u32(bytes, 12) != end - HEADER_LENGTH
        || end - HEADER_LENGTH > RecordLog.MAX_PAYLOAD) {
      throw new DamagedException(key, "the file size does not match the header");
    }
    if (LittleEndian.i64(bytes, 16) != number) {
      throw new DamagedException(key, "the record number does not match the file name");
    }
    return Arrays.copyOfRange(bytes, HEADER_LENGTH, end);
  }
}
