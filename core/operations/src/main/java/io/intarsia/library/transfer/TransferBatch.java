package io.intarsia.library.transfer;

import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.object.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group with the data of all its items in order, either plain or compressed. */
public final class TransferBatch {
  private static final int PLAIN = 0;
  private static final int COMPRESSED = 1;

  private final Group group;
  private final boolean isCompressed;
  private final byte[] stored;

  private TransferBatch(Group group, boolean isCompressed, byte[] stored) {
    this.group = group;
    this.isCompressed = isCompressed;
    this.stored = stored;
  }

  /** Supplies chunks and objects by name. Must be thread-safe. */
  @FunctionalInterface
  public interface Bytes {
    byte[] of(Fingerprint name) throws IOException;
  }

  public Group group() {
    return group;
  }

  /** Compresses groups, reusing two buffers for each thread. Thread-safe. */
  static final class Packer {
    private final FrameCodec codec;
    private final ThreadBuffer plains = new ThreadBuffer();
    private final ThreadBuffer compressed = new ThreadBuffer();

    Packer(FrameCodec codec) {
      this.codec = codec;
    }

    TransferBatch pack(Group group, Bytes bytes) throws IOException {
      int length = (int) group.bytes();
      byte[] plain;
      byte[] into;
      if (group.items().size() == 1) { // it may be too large for a buffer that is kept
        plain = data(group.items().getFirst(), bytes);
        into = new byte[bound(length)];
      } else {
        int capacity = Math.max(length, Group.MAX_BYTES);
        plain = plains.atLeast(capacity);
        into = compressed.atLeast(bound(capacity));
        int at = 0;
        for (Group.Item item : group.items()) {
          System.arraycopy(data(item, bytes), 0, plain, at, item.length());
          at += item.length();
        }
      }
      int stored =
          group.bases().isEmpty()
              ? codec.compress(plain, length, into)
              : codec.compress(prefix(group.bases(), bytes), plain, length, into, 0);
      return stored < 0
          ? new TransferBatch(group.withoutBases(), false, Arrays.copyOf(plain, length))
          : new TransferBatch(group, true, Arrays.copyOf(into, stored));
    }

    private static byte[] data(Group.Item item, Bytes bytes) throws IOException {
      byte[] data = bytes.of(item.name());
      if (data.length != item.length()) {
        throw Group.malformed();
      }
      return data;
    }
  }

  /** An upper bound for the compressed size. */
  private static int bound(int length) {
    return length + (length >> 7) + 1024;
  }

  /**
   * The uncompressed data of all items in order. Only its length has been verified.
   *
   * @param bytes supplies the delta bases
   * @throws io.intarsia.library.error.LibraryException if the length does not match the items
   */
  public byte[] unpack(Bytes bytes, FrameCodec codec) throws IOException {
    return unpack(bytes, codec, new byte[0]);
  }

  /** The same, but may return {@code buffer} with the data at its start. */
  byte[] unpack(Bytes bytes, FrameCodec codec, byte[] buffer) throws IOException {
    int length = (int) group.bytes();
    if (!isCompressed) {
      if (stored.length != length) {
        throw Group.malformed();
      }
      return stored;
    }
    byte[] plain = length <= buffer.length ? buffer : new byte[length];
    int found =
        group.bases().isEmpty()
            ? codec.decompress(stored, 0, stored.length, plain, length)
            : codec.decompress(
                prefix(group.bases(), bytes), stored, 0, stored.length, plain, length);
    if (found != length) {
      throw Group.malformed();
    }
    return plain;
  }

  /** Concatenates delta bases into a compression prefix, which starts with a zero. */
  private static byte[] prefix(List<Fingerprint> names, Bytes bytes) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream(Group.MAX_BYTES);
    all.write(0);
    for (Fingerprint name : names) {
      all.writeBytes(bytes.of(name));
      if (all.size() > StoredObject.MAX_LENGTH + Group.MAX_BASE_BYTES) {
        throw Group.malformed();
      }
    }
    return all.toByteArray();
  }

  public void write(DataOutputStream out) throws IOException {
    group.write(out);
    out.writeByte(isCompressed ? COMPRESSED : PLAIN);
    out.writeInt(stored.length);
    out.write(stored);
  }

  /** Reads the next batch; null after the last. */
  public static @Nullable TransferBatch read(DataInputStream in) throws IOException {
    Group group = Group.read(in);
    if (group == null) {
      return null;
    }
    int form = in.readUnsignedByte();
    int length = in.readInt();
    if (form > COMPRESSED || length < 0 || length > bound((int) group.bytes())) {
      throw Group.malformed();
    }
    byte[] stored = new byte[length];
    in.readFully(stored);
    return new TransferBatch(group, form == COMPRESSED, stored);
  }
}
