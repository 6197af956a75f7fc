package io.intarsia.store.record;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The head of a checkpoint, which repeats a store's record files in a few large ones. Specified in
 * docs/internals/formats/mirror.md.
 *
 * @param last the number of the last record
 * @param lastDigest of that record's file, which identifies the whole history
 * @param parts hold the older records, in order
 * @param tail holds the records after the parts
 */
public record Checkpoint(int last, String lastDigest, List<Part> parts, RecordBundle tail) {
  public static final String FOLDER = "checkpoint/";
  public static final String HEAD = FOLDER + "head.ckpt";
  public static final int MAX_HEAD_BYTES = 2 * RecordBundle.MAX_BYTES;

  static final int MAX_PART_RECORDS = 8192;

  private static final String MAGIC = "INTCKPT\n";
  private static final int VERSION = 1;
  private static final int DIGEST_BYTES = 16;
  private static final int HEADER_BYTES = Magic.LENGTH + 8 + DIGEST_BYTES;
  private static final int PART_BYTES = 8 + 2 * DIGEST_BYTES;

  /**
   * @param digest of the first {@code bytes} of the file, which a later update may have extended
   * @param stamp lets a writer see that the records are unchanged, without reading all of them
   */
  public record Part(int first, int count, int bytes, String digest, String stamp) {
    public String file() {
      return FOLDER + first + ".ckpt";
    }

    /** The number of the first record after this part. */
    public int end() {
      return first + count;
    }
  }

  /** MD5, because object stores list it. It detects accidents; records have their own seals. */
  public static String digest(byte[] bytes) {
    return HexFormat.of().formatHex(MessageDigests.of("MD5").digest(bytes));
  }

  public byte[] encode() {
    int end = HEADER_BYTES + parts.size() * PART_BYTES + tail.bytes().length;
    byte[] bytes = new byte[end + Long.BYTES];
    Magic.put(bytes, MAGIC, VERSION);
    HexFormat hex = HexFormat.of();
    ByteBuffer out = afterMagic(bytes);
    out.putInt(last).put(hex.parseHex(lastDigest)).putInt(parts.size());
    for (Part part : parts) {
      out.putInt(part.count()).putInt(part.bytes());
      out.put(hex.parseHex(part.digest())).put(hex.parseHex(part.stamp()));
    }
    out.put(tail.bytes());
    out.putLong(TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  /** Parses untrusted bytes. */
  public static Checkpoint decode(byte[] bytes) throws StoreException {
    int end = bytes.length - Long.BYTES;
    requireWithin(end, HEADER_BYTES, MAX_HEAD_BYTES);
    Magic.check(HEAD, bytes, MAGIC, VERSION, end);
    ByteBuffer in = afterMagic(bytes);
    int last = requireWithin(in.getInt(), 1, Integer.MAX_VALUE - 1);
    String lastDigest = readDigest(in);
    int partCount = requireWithin(in.getInt(), 0, (end - HEADER_BYTES) / PART_BYTES);
    List<Part> parts = new ArrayList<>();
    int first = 1;
    while (parts.size() < partCount) {
      int count = requireWithin(in.getInt(), 1, Math.min(MAX_PART_RECORDS, last - first));
      int length = requireWithin(in.getInt(), count * RecordFile.OVERHEAD, RecordBundle.MAX_BYTES);
      parts.add(new Part(first, count, length, readDigest(in), readDigest(in)));
      first += count;
    }
    int rest = requireWithin(last - first + 1, 1, MAX_PART_RECORDS);
    byte[] tail = Arrays.copyOfRange(bytes, in.position(), end);
    return new Checkpoint(last, lastDigest, parts, new RecordBundle(HEAD, first, rest, tail));
  }

  private static ByteBuffer afterMagic(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(Magic.LENGTH);
  }

  private static String readDigest(ByteBuffer in) {
    byte[] digest = new byte[DIGEST_BYTES];
    in.get(digest);
    return HexFormat.of().formatHex(digest);
  }

  private static int requireWithin(int value, int min, int max) throws DamagedException {
    if (value < min || value > max) {
      throw new DamagedException(HEAD, "a length or count is out of range");
    }
    return value;
  }
}
