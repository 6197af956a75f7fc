package io.intarsia.store.heal;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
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
record ParityFile(Blob blob, long packLength, StripeLayout layout, byte[] table)
    implements Closeable {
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

  /** Exceeds the size of any pack, encrypted or not. */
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
      BlobStore raw,
      String key,
      long length,
      StripeLayout layout,
      int[] checksums,
      byte[][][] parity)
      throws IOException {
    byte[] table = new byte[tableLength(layout)];
    for (int i = 0; i < layout.blocks(); i++) {
      LittleEndian.put32(table, 4 * i, checksums[i]);
    }
    int at = layout.blocks();
    for (int i = 0; i < layout.parities(); i++) {
      for (byte[][] stripe : parity) {
        LittleEndian.put32(table, 4 * at, checksum(stripe[i], 0));
        at++;
      }
    }
    byte[] header = header(length, layout, table);
    raw.delete(key);
    try (BlobWriter writer = raw.createLosable(key)) {
      writer.write(header, 0, header.length);
      writer.write(table, 0, table.length);
      for (int i = 0; i < layout.parities(); i++) {
        for (byte[][] stripe : parity) {
          writer.write(stripe[i], 0, StripeLayout.BLOCK);
        }
      }
      writer.write(table, 0, table.length);
      writer.write(header, 0, header.length);
      writer.commit();
    }
  }

  private static byte[] header(long length, StripeLayout layout, byte[] table) {
    byte[] header = new byte[HEADER_LENGTH];
    Magic.put(header, MAGIC, VERSION);
    header[CODE] = REED_SOLOMON;
    header[PARITIES] = (byte) layout.parities();
    LittleEndian.put32(header, BLOCK, StripeLayout.BLOCK);
    LittleEndian.put64(header, PACK_LENGTH, length);
    LittleEndian.put32(header, WIDTH, layout.width());
    LittleEndian.put32(header, STRIPES, layout.stripes());
    LittleEndian.put64(header, TABLE_CHECKSUM, TwinCrc.of(table, 0, table.length));
    LittleEndian.put64(header, CHECKSUM, TwinCrc.of(header, 0, CHECKSUM));
    return header;
  }

  private static int tableLength(StripeLayout layout) {
    return 4 * (layout.blocks() + layout.parities() * layout.stripes());
  }

  private static long length(StripeLayout layout) {
    long parity = (long) layout.parities() * layout.stripes() * StripeLayout.BLOCK;
    return 2L * (HEADER_LENGTH + tableLength(layout)) + parity;
  }

  /**
   * Opens a parity file.
   *
   * @throws java.nio.file.NoSuchFileException if it is missing
   * @throws StoreException if it is unusable
   */
  static ParityFile open(BlobStore raw, String key) throws IOException {
    Blob blob = raw.open(key);
    try {
      ParityFile file = read(key, blob, 0);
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

  /** Returns null if the header at this offset or both checksum tables are damaged. */
  private static @Nullable ParityFile read(String key, Blob blob, long at) throws IOException {
    byte[] header = new byte[HEADER_LENGTH];
    if (!tryRead(blob, at, header)) {
      return null;
    }
    try {
      Magic.check(key, header, MAGIC, VERSION, CHECKSUM);
    } catch (DamagedException e) {
      DebugLog.ignored("a parity file is damaged", e);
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
    StripeLayout layout = new StripeLayout((int) blocks, width);
    if (header[PARITIES] != layout.parities()
        || LittleEndian.i32(header, STRIPES) != layout.stripes()) {
      throw new DamagedException(key, "the header is inconsistent");
    }
    byte[] table = new byte[tableLength(layout)];
    for (long from : new long[] {HEADER_LENGTH, length(layout) - HEADER_LENGTH - table.length}) {
      if (tryRead(blob, from, table)
          && TwinCrc.of(table, 0, table.length) == LittleEndian.i64(header, TABLE_CHECKSUM)) {
        return new ParityFile(blob, length, layout, table);
      }
    }
    return null;
  }

  private static boolean tryRead(Blob blob, long at, byte[] into) throws IOException {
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
  boolean isBlockIntact(int block, byte[] bytes, int offset) {
    return checksum(bytes, offset) == LittleEndian.i32(table, 4 * block);
  }

  /** Reads a parity block of a stripe; false if it is damaged. */
  boolean readParity(int stripe, int number, byte[] into) throws IOException {
    int index = number * layout.stripes() + stripe;
    long parity = (long) HEADER_LENGTH + table.length;
    return tryRead(blob, parity + (long) index * StripeLayout.BLOCK, into)
        && isBlockIntact(layout.blocks() + index, into, 0);
  }

  /** Whether the whole file is intact, including the redundant header and table. */
  boolean isIntact() throws IOException {
    byte[] header = header(packLength, layout, table);
    long end = length(layout);
    boolean intact =
        blob.size() == end
            && matchesAt(0, header)
            && matchesAt(HEADER_LENGTH, table)
            && matchesAt(end - HEADER_LENGTH - table.length, table)
            && matchesAt(end - HEADER_LENGTH, header);
    byte[] block = new byte[StripeLayout.BLOCK];
    for (int number = 0; intact && number < layout.parities(); number++) {
      for (int stripe = 0; intact && stripe < layout.stripes(); stripe++) {
        intact = readParity(stripe, number, block);
      }
    }
    return intact;
  }

  private boolean matchesAt(long at, byte[] expected) throws IOException {
    byte[] found = new byte[expected.length];
    return tryRead(blob, at, found) && Arrays.equals(found, expected);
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
