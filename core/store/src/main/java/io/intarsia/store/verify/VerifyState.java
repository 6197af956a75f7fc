package io.intarsia.store.verify;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * Verification progress, used only to choose what to read next. Specified in
 * docs/internals/formats/verified.md. Thread-safe.
 */
final class VerifyState {
  static final String KEY = "verified";

  private static final String MAGIC = "INTVERI\n";
  private static final int VERSION = 2;
  private static final int HEADER_LENGTH = 32;
  private static final int ENTRY_LENGTH = 28;
  private static final int MAX_COUNT = 1 << 24;
  private static final long SAVE_NANOS = 5_000_000_000L;

  private final BlobStore blobs;
  private final boolean writable;
  private final Map<PackId, File> intact = new HashMap<>();
  private long sampleStart = new Random().nextLong();
  private long lastSaved = System.nanoTime();
  private boolean onDisk;
  private boolean hasDamagedRecords;

  /** A length and {@link BlobStore#stamp}, which reveal that a pack's file was replaced. */
  record File(long length, long stamp) {}

  private VerifyState(BlobStore blobs, boolean writable) {
    this.blobs = blobs;
    this.writable = writable;
  }

  /** Starts afresh if the file is missing, damaged or of another version. */
  static VerifyState load(BlobStore blobs, boolean writable) throws IOException {
    VerifyState state = new VerifyState(blobs, writable);
    try {
      int max = HEADER_LENGTH + MAX_COUNT * ENTRY_LENGTH + 8;
      state.decode(Blobs.readAll(blobs, KEY, max));
    } catch (NoSuchFileException | StoreException e) {
      state.intact.clear();
    }
    return state;
  }

  /** Where the next sample begins. */
  synchronized long sampleStart() {
    return sampleStart;
  }

  /** Whether an interrupted verification found a pack intact, and its file is unchanged. */
  synchronized boolean isIntact(PackId pack, File file) {
    return file.equals(intact.get(pack));
  }

  /** Forgets what an interrupted verification has found. */
  synchronized void restart() {
    intact.clear();
  }

  /** Records that a pack is intact; saves periodically. */
  synchronized void markIntact(PackId pack, File file) {
    intact.put(pack, file);
    if (System.nanoTime() - lastSaved > SAVE_NANOS) {
      save();
    }
  }

  /** Saves the progress so that the next verification can resume. */
  synchronized void interrupted() {
    if (!intact.isEmpty()) {
      save();
    }
  }

  /** Records that a full verification has finished. */
  synchronized void allDone() {
    intact.clear();
    if (onDisk) {
      save();
    }
  }

  /** Whether a damaged record was found since all were last found intact. */
  synchronized boolean hasDamagedRecords() {
    return hasDamagedRecords;
  }

  synchronized void setDamagedRecords(boolean areDamaged) {
    if (hasDamagedRecords != areDamaged) {
      hasDamagedRecords = areDamaged;
      save();
    }
  }

  /** Notes that a sample has ended. */
  synchronized void sampled(long nextStart) {
    sampleStart = nextStart;
    save();
  }

  private void save() {
    if (writable) {
      try {
        Blobs.write(blobs, KEY, encode());
        onDisk = true;
      } catch (IOException e) {
        DebugLog.ignored("cannot save the progress of verification", e);
        // if the state cannot be saved, the next verification starts over
      }
      lastSaved = System.nanoTime();
    }
  }

  private byte[] encode() {
    int end = HEADER_LENGTH + intact.size() * ENTRY_LENGTH;
    byte[] bytes = new byte[end + 8];
    Magic.put(bytes, MAGIC, VERSION);
    LittleEndian.put32(bytes, 12, intact.size());
    LittleEndian.put64(bytes, 16, sampleStart);
    bytes[24] = (byte) (hasDamagedRecords ? 1 : 0);
    int at = HEADER_LENGTH;
    for (Map.Entry<PackId, File> pack : intact.entrySet()) {
      LittleEndian.put64(bytes, at, pack.getKey().session());
      LittleEndian.put32(bytes, at + 8, pack.getKey().number());
      LittleEndian.put64(bytes, at + 12, pack.getValue().length());
      LittleEndian.put64(bytes, at + 20, pack.getValue().stamp());
      at += ENTRY_LENGTH;
    }
    LittleEndian.put64(bytes, end, TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  private void decode(byte[] bytes) throws StoreException {
    onDisk = true;
    if (bytes.length < HEADER_LENGTH + 8) {
      throw new DamagedException(KEY, "the file is truncated");
    }
    int end = bytes.length - 8;
    Magic.check(KEY, bytes, MAGIC, VERSION, end);
    long count = LittleEndian.u32(bytes, 12);
    if (HEADER_LENGTH + count * ENTRY_LENGTH != end) {
      throw new DamagedException(KEY, "invalid entry count");
    }
    sampleStart = LittleEndian.i64(bytes, 16);
    hasDamagedRecords = bytes[24] != 0;
    for (int at = HEADER_LENGTH; at < end; at += ENTRY_LENGTH) {
      PackId pack = new PackId(LittleEndian.i64(bytes, at), LittleEndian.i32(bytes, at + 8));
      intact.put(
          pack, new File(LittleEndian.i64(bytes, at + 12), LittleEndian.i64(bytes, at + 20)));
    }
  }
}
