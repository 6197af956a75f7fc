package io.intarsia.library.live;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.SealedBytes;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The writes in one entry of a journal. Specified in docs/internals/formats/journal.md. */
public final class JournalBatch {
  /** A batch is full from this size on. */
  private static final int FULL_BYTES = 4 << 20;

  /** No entry is larger, in any form. */
  static final int MAX_BYTES = 2 * FULL_BYTES;

  private static final int VERSION = 1;
  private static final int CHECKSUM_BYTES = 8;
  private static final FrameCodec CODEC = new FrameCodec(1);

  private final BodyWriter extents = new BodyWriter();

  /** How many more bytes of data it takes. */
  public int room() {
    return Math.max(0, FULL_BYTES - extents.length());
  }

  public void write(long offset, byte[] data) {
    extents.varint(offset).varint(data.length).u8(1).raw(data, 0, data.length);
  }

  public void zero(long offset, long length) {
    extents.varint(offset).varint(length).u8(0);
  }

  /** Binds an entry to its place. */
  public static String name(long live, long number, int layer) {
    return "journal/" + live + "/" + number + "/" + layer;
  }

  /** Compresses it, adds a checksum, and seals it with the data key of an epoch if there is one. */
  public byte[] encode(String name, StoreKeys keys, int epoch) throws IOException {
    byte[] plain = extents.toByteArray();
    byte[] packed = new byte[plain.length + plain.length / 128 + 128]; // above zstd's bound
    int length = CODEC.compress(plain, plain.length, packed);
    byte[] body = length < 0 ? plain : packed;
    int bodyLength = length < 0 ? plain.length : length;
    byte[] entry =
        new BodyWriter(bodyLength + 32)
            .u8(VERSION)
            .varint(plain.length)
            .u8(length < 0 ? 0 : 1)
            .raw(body, 0, bodyLength)
            .i64(0)
            .toByteArray();
    LittleEndian.put64(entry, entry.length - CHECKSUM_BYTES, checksum(name, entry));
    return keys instanceof KeyRing ring ? SealedBytes.seal(ring, epoch, name, entry) : entry;
  }

  private static long checksum(String name, byte[] entry) {
    TwinCrc crc = new TwinCrc();
    crc.update(ByteBuffer.wrap(name.getBytes(StandardCharsets.US_ASCII)));
    crc.update(entry, 0, entry.length - CHECKSUM_BYTES);
    return crc.value();
  }

  /** Receives the extents of an entry. */
  @FunctionalInterface
  public interface Visitor {
    /** The data is null for zeros. */
    void visit(long offset, long length, byte @Nullable [] data) throws IOException;
  }

  /** Throws {@link DamagedException} unless {@link #encode} made the bytes under this name. */
  static void decode(String name, byte[] stored, StoreKeys keys, long diskBytes, Visitor visitor)
      throws IOException {
    byte[] entry = keys instanceof KeyRing ring ? SealedBytes.open(ring, name, stored) : stored;
    int end = entry.length - CHECKSUM_BYTES;
    if (end < 0 || LittleEndian.i64(entry, end) != checksum(name, entry)) {
      throw new DamagedException(name, "wrong checksum");
    }
    try {
      BodyReader body = unpack(name, entry, end);
      while (body.remaining() > 0) {
        long offset = body.varint(diskBytes);
        long length = body.varint(diskBytes - offset);
        visitor.visit(
            offset, length, body.u8() == 0 ? null : body.raw((int) Math.min(length, MAX_BYTES)));
      }
    } catch (InvalidObjectException e) {
      throw (DamagedException)
          new DamagedException(name, String.valueOf(e.getMessage())).initCause(e);
    }
  }

  private static BodyReader unpack(String name, byte[] entry, int end) throws IOException {
    BodyReader header = new BodyReader(entry, 0, end);
    if (header.u8() != VERSION) {
      throw new LibraryException(name + " was written by a newer release; upgrade Intarsia");
    }
    byte[] plain = new byte[header.varintInt(MAX_BYTES)];
    if (header.u8() == 0) {
      return header;
    }
    if (CODEC.decompress(entry, header.position(), header.remaining(), plain, plain.length)
        != plain.length) {
      throw new InvalidObjectException("invalid compressed data");
    }
    return new BodyReader(plain);
  }
}
