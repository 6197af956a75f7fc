package io.intarsia.cluster;

import io.intarsia.bytes.work.Activity;
import io.intarsia.cluster.database.BlobRows.Row;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.range.RangeCache;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A blob read by ranges. Index segments are fetched in large parts and kept on the local disk. */
public final class CachedBlob implements Blob {
  private final String key;
  private final Row row;
  private final RangeCache.Source ranges;
  private final @Nullable PartCache parts;

  public CachedBlob(String key, Row row, RangeCache.Source ranges, Path temporary) {
    this.key = key;
    this.row = row;
    this.ranges = ranges;
    this.parts =
        key.startsWith("index/") || key.startsWith("search/")
            ? new PartCache(
                temporary,
                row.size(),
                (position, length) -> ranges.read(row.object(), position, length))
            : null;
  }

  @Override
  public long size() {
    return row.size();
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    Activity.advance();
    if (position < 0 || position > row.size() - length) {
      throw new EOFException(key + " ends unexpectedly at byte " + row.size());
    }
    if (parts != null) {
      parts.read(position, into, offset, length);
    } else if (length > 0) {
      byte[] read = ranges.read(row.object(), position, length);
      System.arraycopy(read, 0, into, offset, length);
    }
  }

  /** Fetches all parts of an index segment into the cache. */
  public void fetchAll() throws IOException {
    if (parts != null) {
      parts.fetchAll();
    }
  }

  /** Mapping an index would fetch all of it. */
  @Override
  public boolean isMappable() {
    return false;
  }

  @Override
  public ByteBuffer map(long position, int length) throws IOException {
    if (parts != null && position >= 0 && position <= row.size() - length) {
      return parts.map(position, length);
    }
    return Blob.super.map(position, length);
  }

  @Override
  public void close() throws IOException {
    if (parts != null) {
      parts.close();
    }
  }
}
