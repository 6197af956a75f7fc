package io.intarsia.store.gc;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.frame.TwinCrc;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * What one gc passes on to the next. Specified in docs/internals/formats/mirror.md.
 *
 * @param packBytes the size of the packs that it left; anything beyond that is new data
 * @param creditBytes its unspent budget; negative if it wrote more than it had estimated
 */
record BudgetFile(long packBytes, long creditBytes) {
  private static final String KEY = "mirrors/gc-budget";
  private static final int CREDIT = 8;
  private static final int CHECKSUM = 16;
  private static final int LENGTH = 24;

  /** Null if the file is missing or damaged. */
  static @Nullable BudgetFile read(BlobStore blobs) throws IOException {
    byte[] bytes;
    try {
      bytes = Blobs.readAll(blobs, KEY, LENGTH);
    } catch (NoSuchFileException | DamagedException | EOFException e) {
      return null;
    }
    boolean isIntact =
        bytes.length == LENGTH
            && LittleEndian.i64(bytes, CHECKSUM) == TwinCrc.of(bytes, 0, CHECKSUM);
    return isIntact
        ? new BudgetFile(LittleEndian.i64(bytes, 0), LittleEndian.i64(bytes, CREDIT))
        : null;
  }

  /** Does nothing on a full disk, where gc must go on. */
  void write(BlobStore blobs) throws IOException {
    byte[] bytes = new byte[LENGTH];
    LittleEndian.put64(bytes, 0, packBytes);
    LittleEndian.put64(bytes, CREDIT, creditBytes);
    LittleEndian.put64(bytes, CHECKSUM, TwinCrc.of(bytes, 0, CHECKSUM));
    try {
      Blobs.write(blobs, KEY, bytes);
    } catch (StoreFullException e) {
      DebugLog.ignored("gc cannot save its budget", e);
    }
  }
}
