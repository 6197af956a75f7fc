package io.intarsia.store.index;

import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The file of a segment in a mirror. A {@link SparseSearch} downloads single pages. Other readers
 * tend to need most of the segment, so they soon get whole blocks. Thread-safe.
 *
 * <p>An update replaces a segment only if it is damaged, so a cached page is either current or
 * fails its checksum. In that case it is downloaded again.
 */
final class MirroredSegment implements Blob {
  private static final int BLOCK_BYTES = 256 << 10;

  /** Enough to open the segment, or for a few lookups. */
  private static final int SINGLE_READS = 64;

  private final BlobStore blobs;
  private final String key;
  private final AtomicLong reads = new AtomicLong();
  private volatile Blob blob;

  MirroredSegment(BlobStore blobs, String key, Blob blob) {
    this.blobs = blobs;
    this.key = key;
    this.blob = blob;
  }

  /** Announces a lookup that says nothing about the need for other pages. */
  void expectFewReads() {
    reads.set(0);
  }

  @Override
  public long size() throws IOException {
    return blob.size();
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    if (reads.incrementAndGet() > SINGLE_READS) {
      blob.prefetch(position - position % BLOCK_BYTES, BLOCK_BYTES);
    }
    try {
      readChecked(blob, position, into, offset, length);
    } catch (DamagedException e) {
      Blob fresh = blobs.openAnew(key);
      if (fresh == null) {
        throw e;
      }
      readChecked(fresh, position, into, offset, length);
      blob = fresh;
    }
  }

  private void readChecked(Blob from, long position, byte[] into, int offset, int length)
      throws IOException {
    from.read(position, into, offset, length);
    long page = position / IndexLayout.PAGE_LENGTH;
    if (page >= SegmentShape.PACKS_PAGE
        && length == IndexLayout.PAGE_LENGTH
        && !PageWriter.isIntact(into, offset)) {
      throw new DamagedException(key, "checksum mismatch in page " + page);
    }
  }

  @Override
  public void close() throws IOException {
    blob.close();
  }
}
