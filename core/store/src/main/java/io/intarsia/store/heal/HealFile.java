package io.intarsia.store.heal;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An open parity file. Specified in docs/internals/formats/heal.md. The header and table are stored
 * twice; one intact copy of each is enough.
 */
record HealFile(Blob blob, long packLength, StripeLayout deal, byte[] table) implements Closeable {
  private static final String MAGIC = "INTHEAL\n";
  private static final int VERSION = 1;
  private static final int HEADER_LENGTH = 64;
  private static final int CODE = 10;
  private static final int PARITIES = 11;
  private static final int BLOCK = 12;
  private static final int PACK_LENGTH = 16;
  private static final int WIDTH = 24;
  private static final int STRIPES = 28;
  private static final int TABLE_CHECKSUM = 32;
  private static final int CHECKSUM = 56;
  private static final byte REED_SOLOMON = 1;

  /** More than a pack has, encrypted or not. */
  private static final long MAX_LENGTH = 5L << 30;

  /** The key of a pack's parity file. */
  static String key(String pack) {
    return "heal/" + pack.substring("packs/".length(), pack.lastIndexOf('.')) + ".heal";
  }

  /** The key of a parity file's pack. */
  static String pack(String key) {
    return "packs/" + key.substring("heal/".length(), key.lastIndexOf('.')) + ".pack";
  }

  /** Writes or replaces the parity file of a pack of this length; extra checksums are ignored. */
  static void write(
      BlobStore raw, String key, long length, StripeLayout deal, int[] checksums, byte[][][] parity)
      throws IOException {
    byte[] table = new byte[tableLength(deal)];
    for (int i = 0; i < deal.blocks(); i++) {
      LittleEndian.put32(table, 4 * i, checksums[i]);
    }
    int at = deal.blocks();
    for (int i = 0; i < deal.parities(); i++) {
      for (byte[][] stripe : parity) {
        LittleEndian.put32(table, 4 * at, checksum(stripe[i], 0));
        at++;
      }
    }
    byte[] header = header(length, deal, table);
    raw.delete(key);
    try (BlobWriter writer = raw.createLosable(key)) {
      writer.write(header, 0, header.length);
      writer.write(table, 0, table.length);
      for (int i = 0; i < deal.parities(); i++) {
        for (byte[][] stripe : parity) {
          writer.write(stripe[i], 0, StripeLayout.BLOCK);
        }
      }
      writer.write(table, 0, table.length);
      writer.write(header, 0, header.length);
      writer.commit();
    }
  }

  private static byte[] header(long length, StripeLayout deal, byte[] table) {
    byte[] header = new byte[HEADER_LENGTH];
    Magic.put(header, MAGIC, VERSION);
    header[CODE] = REED_SOLOMON;
    header[PARITIES] = (byte) deal.parities();
    LittleEndian.put32(header, BLOCK, StripeLayout.BLOCK);
    LittleEndian.put64(header, PACK_LENGTH, length);
    LittleEndian.put32(header, WIDTH, deal.width());
    LittleEndian.put32(header, STRIPES, deal.stripes());
    LittleEndian.put64(header, TABLE_CHECKSUM, TwinCrc.of(table, 0, table.length));
    LittleEndian.put64(header, CHECKSUM, TwinCrc.of(header, 0, CHECKSUM));
    return header;
  }

  private static int tableLength(StripeLayout deal) {
    return 4 * (deal.blocks() + deal.parities() * deal.stripes());
  }

  private static long length(StripeLayout deal) {
    long parity = (long) deal.parities() * deal.stripes() * StripeLayout.BLOCK;
    return 2L * (HEADER_LENGTH + tableLength(deal)) + parity;
  }

  /**
   * Opens a parity file.
   *
   * @throws java.nio.file.NoSuchFileException if it is missing
   * @throws StoreException if it is unusable
   */
  static HealFile open(BlobStore raw, String key) throws IOException {
    Blob blob = raw.open(key);
    try {
      HealFile file = read(key, blob, 0);
      if (file == null) {
        file = read(key, blob, blob.size() - HEADER_LENGTH);
      }
      if (file == null) {
        throw new DamagedException(key, "both copies of the header or checksum table are corrupt");
      }
      return file;
    } catch (IOException | RuntimeException | Error e) {
      blob.close();
      throw e;
    }
  }

  /** Null if the header at that place is damaged, or both tables. */
  private static @Nullable HealFile read(String key, Blob blob, long at) throws IOException {
    byte[] header = new byte[HEADER_LENGTH];
    if (!isRead(blob, at, header)) {
      return null;
    }
    try {
      Magic.check(key, header, MAGIC, VERSION, CHECKSUM);
    } catch (DamagedException e) {
      return null;
    }
    long length = LittleEndian.i64(header, PACK_LENGTH);
    int width = LittleEndian.i32(header, WIDTH);
    long blocks = StripeLayout.blocks(length);
    if (header[CODE] != REED_SOLOMON
        || LittleEndian.i32(header, BLOCK) != StripeLayout.BLOCK
        || length < 1
        || length > MAX_LENGTH
        || width < 1
        || width > blocks
        || blocks > (long) width * StripeLayout.ROWS) {
      throw new DamagedException(key, "the header has invalid values");
    }
    StripeLayout deal = new StripeLayout((int) blocks, width);
    if (header[PARITIES] != deal.parities()
        || LittleEndian.i32(header, STRIPES) != deal.stripes()) {
      throw new DamagedException(key, "the header is inconsistent");
    }
    byte[] table = new byte[tableLength(deal)];
    for (long from : new long[] {HEADER_LENGTH, length(deal) - HEADER_LENGTH - table.length}) {
      if (isRead(blob, from, table)
          && TwinCrc.of(table, 0, table.length) == LittleEndian.i64(header, TABLE_CHECKSUM)) {
        return new HealFile(blob, length, deal, table);
      }
    }
    return null;
  }

  private static boolean isRead(Blob blob, long at, byte[] into) throws IOException {
    try {
      if (at < 0) {
        return false;
      }
      blob.read(at, into, 0, into.length);
      return true;
    } catch (EOFException | UnreadableException e) {
      return false;
    }
  }

  /** Whether the bytes match the checksum of a zero-padded block of the pack. */
  boolean isBlock(int block, byte[] bytes, int offset) {
    return checksum(bytes, offset) == LittleEndian.i32(table, 4 * block);
  }

  /** Reads a parity block of a stripe; false if it is damaged. */
  boolean readParity(int stripe, int number, byte[] into) throws IOException {
    int index = number * deal.stripes() + stripe;
    long parity = (long) HEADER_LENGTH + table.length;
    return isRead(blob, parity + (long) index * StripeLayout.BLOCK, into)
        && isBlock(deal.blocks() + index, into, 0);
  }

  /** Whether nothing of the file is damaged, the copies included. */
  boolean isIntact() throws IOException {
    byte[] header = header(packLength, deal, table);
    long end = length(deal);
    boolean sound =
        blob.size() == end
            && isAt(0, header)
            && isAt(HEADER_LENGTH, table)
            && isAt(end - HEADER_LENGTH - table.length, table)
            && isAt(end - HEADER_LENGTH, header);
    byte[] block = new byte[StripeLayout.BLOCK];
    for (int number = 0; sound && number < deal.parities(); number++) {
      for (int stripe = 0; sound && stripe < deal.stripes(); stripe++) {
        sound = readParity(stripe, number, block);
      }
    }
    return sound;
  }

  private boolean isAt(long at, byte[] expected) throws IOException {
    byte[] found = new byte[expected.length];
    return isRead(blob, at, found) && Arrays.equals(found, expected);
  }

  private static int checksum(byte[] bytes, int offset) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, offset, StripeLayout.BLOCK);
    return (int) checksum.getValue();
  }

  @Override
  public void close() throws IOException {
    blob.close();
  }
}
