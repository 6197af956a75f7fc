package io.intarsia.store.cache;

import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The totals of a cache directory, which spare its writers from listing it.
 *
 * @param bytes the size of its files, including those that are being written
 * @param oldestUseMillis no file was last used before this time
 * @param countedMillis when the directory was last listed
 * @param deletions changes whenever files are deleted, so that their readers close them
 */
record Usage(long bytes, long oldestUseMillis, long countedMillis, long deletions) {
  private static final int CHECKED_BYTES = 4 * Long.BYTES;
  private static final int FILE_BYTES = CHECKED_BYTES + Long.BYTES;

  /** Null if the file is missing or damaged. */
  static @Nullable Usage read(Path file) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      bytes = in.readNBytes(FILE_BYTES);
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      CacheErrors.ignore(e);
      return null;
    }
    ByteBuffer fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    if (bytes.length < FILE_BYTES
        || fields.getLong(CHECKED_BYTES) != TwinCrc.of(bytes, 0, CHECKED_BYTES)) {
      return null;
    }
    return new Usage(fields.getLong(), fields.getLong(), fields.getLong(), fields.getLong());
  }

  /** Overwrites the file in place, which needs no free space. */
  void write(Path file) throws IOException {
    ByteBuffer fields = ByteBuffer.allocate(FILE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    fields.putLong(bytes).putLong(oldestUseMillis).putLong(countedMillis).putLong(deletions);
    fields.putLong(TwinCrc.of(fields.array(), 0, CHECKED_BYTES));
    try (FileChannel out = CacheDirectory.openOrCreate(file)) {
      out.write(fields.flip(), 0);
    }
  }

  Usage plus(long moreBytes) {
    return new Usage(bytes + moreBytes, oldestUseMillis, countedMillis, deletions);
  }
}
