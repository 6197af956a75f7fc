package io.intarsia.library.index;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.object.BodyWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One part of the index: some versions, and the entries and directories that are new in them.
 * Numbering continues from the previous part. Specified in docs/internals/formats/search.md.
 */
final class IndexPart {
  static final int HEADER_LENGTH = 64;
  private static final String MAGIC = "INTFILE\n";
  private static final int FORMAT_VERSION = 1;
  private static final int BEFORE = 16;
  private static final int ENTRIES = 24;
  private static final int DIRECTORIES = 28;
  private static final int VERSIONS = 32;
  private static final int VERSIONS_AT = 36;
  private static final int BODY_CHECKSUM = 48;
  private static final int CHECKSUM = 56;

  private final IndexPages.Bytes bytes;
  private final ByteBuffer header;
  final int entryCount;
  final int directoryCount;
  private final int data;

  /** The bytes must already be verified. */
  IndexPart(IndexPages.Bytes bytes) throws IOException {
    this.bytes = bytes;
    this.header = ByteBuffer.wrap(bytes.read(0, HEADER_LENGTH)).order(ByteOrder.LITTLE_ENDIAN);
    this.entryCount = header.getInt(ENTRIES);
    this.directoryCount = header.getInt(DIRECTORIES);
    this.data = HEADER_LENGTH + 4 * (entryCount + directoryCount);
  }

  /** Checks a part's header and checksum; {@code file} names it in errors. */
  static void verify(String file, Blob blob) throws IOException {
    long size = blob.size();
    if (size < HEADER_LENGTH || size > Integer.MAX_VALUE) {
      throw new DamagedException(file, "invalid length");
    }
    byte[] header = new byte[HEADER_LENGTH];
    blob.read(0, header, 0, HEADER_LENGTH);
    Magic.check(file, header, MAGIC, FORMAT_VERSION, CHECKSUM);
    TwinCrc checksum = new TwinCrc();
    byte[] buffer = new byte[128 << 10];
    for (long at = HEADER_LENGTH; at < size; at += buffer.length) {
      int length = (int) Math.min(buffer.length, size - at);
      blob.read(at, buffer, 0, length);
      checksum.update(buffer, 0, length);
    }
    if (checksum.value() != LittleEndian.i64(header, BODY_CHECKSUM)) {
      throw new DamagedException(file, "checksum mismatch");
    }
  }

  /** The checksum of the header, which identifies the whole part. */
  long checksum() {
    return header.getLong(CHECKSUM);
  }

  /** The checksum of the part before; 0 for the first. */
  long before() {
    return header.getLong(BEFORE);
  }

  int length() {
    return bytes.length();
  }

  /** The number is relative to this part. */
  IndexReader entry(int number) throws IOException {
    return new IndexReader(bytes, data + bytes.i32(HEADER_LENGTH + 4 * number));
  }

  /** Whether an entry has exactly this encoding. */
  boolean isEntry(int number, byte[] record) throws IOException {
    int start = data + bytes.i32(HEADER_LENGTH + 4 * number);
    return start + record.length <= bytes.length()
        && Arrays.equals(bytes.read(start, record.length), record);
  }

  /** Its fingerprint, the number of entries, and these. */
  IndexReader directory(int number) throws IOException {
    int place = HEADER_LENGTH + 4 * (entryCount + number);
    return new IndexReader(bytes, data + bytes.i32(place));
  }

  List<IndexedVersion> versions() throws IOException {
    IndexReader reader = new IndexReader(bytes, data + header.getInt(VERSIONS_AT));
    List<IndexedVersion> versions = new ArrayList<>();
    for (int i = 0; i < header.getInt(VERSIONS); i++) {
      versions.add(IndexedVersion.read(reader));
    }
    return versions;
  }

  static final class Builder {
    private final ByteArrayOutputStream records = new ByteArrayOutputStream();
    private final BodyWriter entries = new BodyWriter();
    private final BodyWriter directories = new BodyWriter();
    private final List<IndexedVersion> versions = new ArrayList<>();

    /** Bytes of the records so far. */
    int length() {
      return records.size();
    }

    /** Adds an entry; returns its number in the part. */
    int entry(byte[] record) {
      entries.i32(records.size());
      records.writeBytes(record);
      return entries.length() / 4 - 1;
    }

    void directory(byte[] record) {
      directories.i32(records.size());
      records.writeBytes(record);
    }

    void version(IndexedVersion version) {
      versions.add(version);
    }

    /** Appends the part that follows this one. */
    void append(IndexPart part) throws IOException {
      int shift = records.size();
      for (int i = 0; i < part.entryCount; i++) {
        entries.i32(shift + part.bytes.i32(HEADER_LENGTH + 4 * i));
      }
      for (int i = 0; i < part.directoryCount; i++) {
        directories.i32(shift + part.bytes.i32(HEADER_LENGTH + 4 * (part.entryCount + i)));
      }
      byte[] data = part.bytes.read(part.data, part.header.getInt(VERSIONS_AT));
      records.writeBytes(data);
      versions.addAll(part.versions());
    }

    /** Takes the checksum of the previous part, or 0. */
    byte[] build(long before) {
      BodyWriter last = new BodyWriter();
      versions.forEach(version -> version.write(last));
      byte[] offsets = entries.toByteArray();
      byte[] moreOffsets = directories.toByteArray();
      byte[] data = records.toByteArray();
      byte[] end = last.toByteArray();
      byte[] all =
          new byte[HEADER_LENGTH + offsets.length + moreOffsets.length + data.length + end.length];
      int at = HEADER_LENGTH;
      for (byte[] section : List.of(offsets, moreOffsets, data, end)) {
        System.arraycopy(section, 0, all, at, section.length);
        at += section.length;
      }
      Magic.put(all, MAGIC, FORMAT_VERSION);
      LittleEndian.put64(all, BEFORE, before);
      LittleEndian.put32(all, ENTRIES, offsets.length / 4);
      LittleEndian.put32(all, DIRECTORIES, moreOffsets.length / 4);
      LittleEndian.put32(all, VERSIONS, versions.size());
      LittleEndian.put32(all, VERSIONS_AT, data.length);
      LittleEndian.put64(
          all, BODY_CHECKSUM, TwinCrc.of(all, HEADER_LENGTH, all.length - HEADER_LENGTH));
      LittleEndian.put64(all, CHECKSUM, TwinCrc.of(all, 0, CHECKSUM));
      return all;
    }
  }

  /** Encodes a directory. */
  static byte[] directoryRecord(Fingerprint id, int[] entries) {
    int count = entries.length;
    BodyWriter record = new BodyWriter(Fingerprint.LENGTH + 2 * count);
    record.raw(id.toBytes(), 0, Fingerprint.LENGTH).varint(count);
    int expected = 0;
    for (int i = 0; i < count; i++) {
      record.signed((long) entries[i] - expected); // mostly 0: new entries get consecutive numbers
      expected = entries[i] + 1;
    }
    return record.toByteArray();
  }
}
