package io.intarsia.library.derived;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintList;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.object.BodyWriter;
import java.io.EOFException;
import java.io.IOException;
import java.lang.ref.SoftReference;

/**
 * An immutable file of facts. Its table is loaded, and the facts are read on demand. Specified in
 * docs/internals/formats/search.md.
 */
final class FactFile {
  /** Larger facts are not stored. */
  static final int MAX_FACT_BYTES = 64 << 20;

  private static final String MAGIC = "INTFACT\n";
  private static final int VERSION = 1;
  private static final int HEADER_LENGTH = 24;
  private static final int TRAILER_LENGTH = 16;
  private static final int POSITION = Fingerprint.LENGTH;
  private static final int BYTES = POSITION + 8;
  private static final int CHECKSUM = BYTES + 4;
  private static final int ENTRY_LENGTH = CHECKSUM + 8;
  private static final int BATCH_ENTRIES = 1024;

  /** A read costs as much as so many bytes. Once that adds up to the file, all of it is loaded. */
  private static final int READ_COST_BYTES = 32 << 10;

  private static final int MAX_LOADED_BYTES = 8 << 20;

  private final BlobStore blobs;
  private final String key;
  private final FingerprintList ids = new FingerprintList();

  /** The position, length and checksum of each fact. Empty facts leave theirs at 0. */
  private final ScratchLongs places = new ScratchLongs();

  private long size;
  private long reads;
  private SoftReference<byte[]> loaded = new SoftReference<>(null);

  private FactFile(BlobStore blobs, String key) {
    this.blobs = blobs;
    this.key = key;
  }

  /** Takes facts in ascending order of their fingerprints. */
  @FunctionalInterface
  interface Sink {
    void add(Fingerprint id, byte[] fact) throws IOException;
  }

  @FunctionalInterface
  interface Source {
    void writeTo(Sink sink) throws IOException;
  }

  /** Opens a file; throws if it is missing, damaged or of another format version. */
  static FactFile open(BlobStore blobs, String key) throws IOException {
    try (Blob blob = blobs.open(key)) {
      byte[] header = new byte[HEADER_LENGTH];
      blob.read(0, header, 0, HEADER_LENGTH);
      Magic.check(key, header, MAGIC, VERSION, HEADER_LENGTH - 8);
      byte[] trailer = new byte[TRAILER_LENGTH];
      long end = blob.size() - TRAILER_LENGTH;
      blob.read(end, trailer, 0, TRAILER_LENGTH);
      long count = LittleEndian.i64(trailer, 0);
      if (count < 0 || count > (end - HEADER_LENGTH) / ENTRY_LENGTH) {
        throw new DamagedException(key, "unexpected end of file");
      }
      FactFile file = new FactFile(blobs, key);
      file.size = blob.size();
      if (file.readTable(blob, end - count * ENTRY_LENGTH, end) != LittleEndian.i64(trailer, 8)) {
        throw new DamagedException(key, "table checksum mismatch");
      }
      return file;
    } catch (EOFException | IndexOutOfBoundsException e) {
      throw new DamagedException(key, "unexpected end of file");
    }
  }

  /** Returns the table's checksum. */
  private long readTable(Blob blob, long start, long end) throws IOException {
    TwinCrc checksum = new TwinCrc();
    byte[] batch = new byte[BATCH_ENTRIES * ENTRY_LENGTH];
    for (long from = start; from < end; from += batch.length) {
      int length = (int) Math.min(batch.length, end - from);
      blob.read(from, batch, 0, length);
      checksum.update(batch, 0, length);
      for (int at = 0; at < length; at += ENTRY_LENGTH) {
        add(
            Fingerprint.read(batch, at),
            LittleEndian.i64(batch, at + POSITION),
            LittleEndian.i32(batch, at + BYTES),
            LittleEndian.i64(batch, at + CHECKSUM));
      }
    }
    return checksum.value();
  }

  private void add(Fingerprint id, long position, int length, long checksum) {
    if (length != 0) {
      long at = 3L * count();
      places.set(at, position);
      places.set(at + 1, length);
      places.set(at + 2, checksum);
    }
    ids.add(id);
  }

  /** Writes a file; after a power failure it may be gone or damaged. */
  static FactFile write(BlobStore blobs, String key, Source facts) throws IOException {
    try (BlobWriter writer = blobs.createLosable(key)) {
      byte[] header = new byte[HEADER_LENGTH];
      Magic.put(header, MAGIC, VERSION);
      LittleEndian.put64(header, HEADER_LENGTH - 8, TwinCrc.of(header, 0, HEADER_LENGTH - 8));
      writer.write(header, 0, HEADER_LENGTH);
      FactFile file = new FactFile(blobs, key);
      facts.writeTo((id, fact) -> {
        file.add(id, writer.length(), fact.length, TwinCrc.of(fact, 0, fact.length));
        writer.write(fact, 0, fact.length);
      });
      byte[] trailer = new byte[TRAILER_LENGTH];
      LittleEndian.put64(trailer, 0, file.count());
      LittleEndian.put64(trailer, 8, file.writeTable(writer));
      writer.write(trailer, 0, TRAILER_LENGTH);
      file.size = writer.length();
      writer.commit();
      return file;
    }
  }

  /** Returns the table's checksum. */
  private long writeTable(BlobWriter writer) throws IOException {
    TwinCrc checksum = new TwinCrc();
    long position = HEADER_LENGTH;
    for (int first = 0; first < count(); first += BATCH_ENTRIES) {
      BodyWriter batch = new BodyWriter();
      for (int entry = first; entry < Math.min(count(), first + BATCH_ENTRIES); entry++) {
        batch
            .raw(id(entry).toBytes(), 0, Fingerprint.LENGTH)
            .i64(position)
            .i32(length(entry))
            .i64(checksum(entry));
        position += length(entry);
      }
      byte[] bytes = batch.toByteArray();
      checksum.update(bytes, 0, bytes.length);
      writer.write(bytes, 0, bytes.length);
    }
    return checksum.value();
  }

  String key() {
    return key;
  }

  /** In bytes. */
  long size() {
    return size;
  }

  int count() {
    return ids.size();
  }

  Fingerprint id(int entry) {
    return ids.get(entry);
  }

  private int length(int entry) {
    return (int) places.get(3L * entry + 1);
  }

  private long checksum(int entry) {
    return places.get(3L * entry + 2);
  }

  /** Deletes the file and frees its table. */
  void delete() throws IOException {
    blobs.delete(key);
    ids.clear();
    places.clear();
  }

  /** The index of a fact's table entry; -1 if there is none. */
  int find(Fingerprint id) {
    return ids.binarySearch(id);
  }

  /** The fact at an index of the table. */
  byte[] read(int entry) throws IOException {
    long position = places.get(3L * entry);
    int length = length(entry);
    if (length < 0 || length > MAX_FACT_BYTES) {
      throw new DamagedException(key, "invalid entry length");
    }
    byte[] bytes = new byte[length];
    if (length == 0) {
      return bytes; // the table entry is sufficient, as for the many contents with no scan findings
    }
    try {
      read(position, bytes);
    } catch (EOFException | IndexOutOfBoundsException e) {
      throw new DamagedException(key, "unexpected end of file");
    }
    if (TwinCrc.of(bytes, 0, length) != checksum(entry)) {
      throw new DamagedException(key, "entry checksum mismatch");
    }
    return bytes;
  }

  private void read(long position, byte[] fact) throws IOException {
    byte[] whole = loaded.get();
    if (whole == null && reads++ * READ_COST_BYTES > size && size <= MAX_LOADED_BYTES) {
      whole = Blobs.readAll(blobs, key, MAX_LOADED_BYTES);
      loaded = new SoftReference<>(whole);
      reads = 0;
    }
    if (whole != null) {
      System.arraycopy(whole, (int) position, fact, 0, fact.length);
      return;
    }
    try (Blob blob = blobs.open(key)) {
      blob.read(position, fact, 0, fact.length);
    }
  }
}
