package io.intarsia.library.transfer;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chunks or objects that are transferred together. Their names are sent first, so that only missing
 * data follows.
 *
 * @param bases chunks or objects that the receiver already has, used as delta bases for
 *     compression. Their names must determine all their bytes, which excludes objects that may have
 *     attributes.
 */
public record Group(Kind kind, List<Fingerprint> bases, List<Item> items) {
  /** The maximum uncompressed size of a group, unless a single object is larger. */
  public static final int MAX_BYTES = 2 << 20;

  /** The maximum uncompressed size of the delta bases, excluding the last. */
  static final int MAX_BASE_BYTES = 4 << 20;

  /** Ensures that a group's names fit into one call. */
  static final int MAX_ITEMS = Transfer.MAX_NAMES;

  public enum Kind {
    /** Parts of files. */
    CHUNKS(1),
    /** Disk blocks that belong to no file. */
    BLOCKS(2),
    OBJECTS(3);

    private static final Kind[] VALUES = values();

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /** The number that represents this value in the transfer protocol. */
    int code() {
      return code;
    }

    /** The value with this {@link #code}, or null if there is none. */
    static @Nullable Kind ofCode(int code) {
      for (Kind value : VALUES) {
        if (value.code == code) {
          return value;
        }
      }
      return null;
    }
  }

  /** A chunk or object with its uncompressed length. */
  public record Item(Fingerprint name, int length) {}

  public Group {
    bases = List.copyOf(bases);
    items = List.copyOf(items);
  }

  Group with(List<Item> left) {
    return new Group(kind, bases, left);
  }

  Group withoutBases() {
    return new Group(kind, List.of(), items);
  }

  /** The uncompressed size of all items. */
  long bytes() {
    return items.stream().mapToLong(Item::length).sum();
  }

  void write(DataOutputStream out) throws IOException {
    out.writeByte(kind.code());
    out.writeInt(bases.size());
    for (Fingerprint base : bases) {
      out.write(base.toBytes());
    }
    out.writeInt(items.size());
    for (Item item : items) {
      out.write(item.name.toBytes());
      out.writeInt(item.length);
    }
  }

  /** Writes the end marker, without which a stream counts as truncated. */
  static void writeEnd(DataOutputStream out) throws IOException {
    out.writeByte(0);
    out.flush();
  }

  /** Reads the next group, or null after the last; rejects groups beyond the limits. */
  public static @Nullable Group read(DataInputStream in) throws IOException {
    int code = in.readUnsignedByte();
    if (code == 0) {
      return null;
    }
    Kind kind = Kind.ofCode(code);
    if (kind == null) {
      throw malformed();
    }
    int baseCount = count(in);
    List<Fingerprint> bases = new ArrayList<>();
    for (int i = 0; i < baseCount; i++) {
      bases.add(name(in));
    }
    int itemCount = count(in);
    List<Item> items = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < itemCount; i++) {
      Item item = new Item(name(in), in.readInt());
      bytes += item.length;
      if (item.length < 1 || bytes > Math.max(item.length, 2L * MAX_BYTES)) {
        throw malformed();
      }
      items.add(item);
    }
    if (bytes > StoredObject.MAX_LENGTH) {
      throw malformed();
    }
    return new Group(kind, bases, items);
  }

  private static int count(DataInputStream in) throws IOException {
    int count = in.readInt();
    if (count < 0 || count > MAX_ITEMS) {
      throw malformed();
    }
    return count;
  }

  private static Fingerprint name(DataInputStream in) throws IOException {
    byte[] name = new byte[Fingerprint.LENGTH];
    in.readFully(name);
    return Fingerprint.read(name, 0);
  }

  public static LibraryException malformed() {
    return new LibraryException("the received data is not part of a version");
  }

  /**
   * Decodes the items, which are objects and lie back to back; throws unless they match their
   * names.
   */
  List<StoredObject> decodeObjects(byte[] plain) throws IOException {
    List<StoredObject> objects = new ArrayList<>();
    int at = 0;
    for (Item item : items) {
      byte[] encoded = Arrays.copyOfRange(plain, at, at + item.length);
      StoredObject object = StoredObject.decode(encoded);
      if (!Fingerprint.ofObject(encoded, 0, object.identityLength(encoded)).equals(item.name)) {
        throw malformed();
      }
      objects.add(object);
      at += item.length;
    }
    return objects;
  }

  /** Throws unless the items, which are chunks and lie back to back, match their names. */
  void verifyChunks(byte[] plain) throws IOException {
    Sha256Batch batch = new Sha256Batch(plain);
    int at = 0;
    for (Item item : items) {
      batch.add(at, item.length());
      at += item.length();
    }
    if (!Fingerprints.plain()
        .ofDigests(batch.digests())
        .equals(items.stream().map(Item::name).toList())) {
      throw malformed();
    }
  }
}
