package io.intarsia.store.record;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.RecordLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.record.Checkpoint.Part;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a {@link Checkpoint}. Its bytes depend only on the record files.
 *
 * @param raw has the records as they are stored
 * @param plain the decrypting view of {@code raw}
 * @param partRecords how many records a full part has
 * @param stepRecords how many records move from the head to the last part at a time
 */
public record CheckpointWriter(BlobStore raw, BlobStore plain, int partRecords, int stepRecords) {
  /** Receives the new and changed parts. */
  @FunctionalInterface
  public interface Output {
    void write(String file, byte[] bytes) throws IOException;
  }

  public CheckpointWriter(BlobStore raw, BlobStore plain) {
    this(raw, plain, Checkpoint.MAX_PART_RECORDS, 512);
  }

  /**
   * @param last at least 1
   * @param existing intact parts of an earlier checkpoint, which are kept if they still apply
   * @throws io.intarsia.store.error.DamagedException if a record that it copies is damaged
   */
  public Checkpoint write(int last, List<Part> existing, Output output) throws IOException {
    int inParts = (last - 1) / stepRecords * stepRecords;
    List<Part> parts = new ArrayList<>();
    for (int first = 1; first <= inParts; first += partRecords) {
      parts.add(part(first, Math.min(partRecords, inParts - first + 1), existing, output));
    }
    int rest = last - inParts;
    RecordBundle tail =
        new RecordBundle(Checkpoint.HEAD, inParts + 1, rest, bundle(inParts + 1, rest));
    return new Checkpoint(last, Checkpoint.digest(file(last)), parts, tail);
  }

  private Part part(int first, int count, List<Part> existing, Output output) throws IOException {
    ByteArrayOutputStream ends = new ByteArrayOutputStream();
    ends.writeBytes(file(first));
    ends.writeBytes(file(first + count - 1));
    String stamp = Checkpoint.digest(ends.toByteArray());
    for (Part part : existing) {
      if (part.first() == first && part.count() == count && part.stamp().equals(stamp)) {
        return part;
      }
    }
    byte[] bytes = bundle(first, count);
    Part part = new Part(first, count, bytes.length, Checkpoint.digest(bytes), stamp);
    output.write(part.file(), bytes);
    return part;
  }

  private byte[] bundle(int first, int count) throws IOException {
    ByteArrayOutputStream bundle = new ByteArrayOutputStream();
    byte[] length = new byte[Integer.BYTES];
    for (int number = first; number < first + count; number++) {
      byte[] file = file(number);
      if (bundle.size() + length.length + file.length > RecordBundle.MAX_BYTES) {
        break;
      }
      RecordFile.check(plain, RecordFile.key(number));
      LittleEndian.put32(length, 0, file.length);
      bundle.writeBytes(length);
      bundle.writeBytes(file);
    }
    return bundle.toByteArray();
  }

  private byte[] file(int number) throws IOException {
    return Blobs.readAll(raw, RecordFile.key(number), 2 * RecordLog.MAX_PAYLOAD);
  }
}
