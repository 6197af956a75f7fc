package io.intarsia.store.range;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.store.blob.Blob;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Opens the objects of a mirror or a cluster through the download cache. Thread-safe. */
public final class Downloads implements AutoCloseable {
  private final RangeCache cache;
  private final DownloadQueue queue;
  private final DownloadSource source;

  /** Appended to the names of objects in the cache. */
  private final String suffix;

  /** Fetches announced ranges with so many requests at a time. */
  public Downloads(RangeCache cache, DownloadSource source, int threads) {
    this(cache, source, threads, () -> Long.MAX_VALUE);
  }

  /**
   * {@code timeoutNanos} limits how long the calling thread waits for a download, which goes on.
   */
  public Downloads(
      RangeCache cache, DownloadSource source, int threads, LongSupplier timeoutNanos) {
    this(cache, new DownloadQueue(cache, threads, timeoutNanos), source, "");
  }

  private Downloads(RangeCache cache, DownloadQueue queue, DownloadSource source, String suffix) {
    this.cache = cache;
    this.queue = queue;
    this.source = source;
    this.suffix = suffix;
  }

  /** A view that gets missing ranges from another source. */
  public Downloads from(DownloadSource other) {
    return new Downloads(cache, queue, other, suffix);
  }

  /** A view for one verification, which neither uses nor replaces what others have cached. */
  public Downloads originals() {
    return new Downloads(cache, queue, source, "." + UUID.randomUUID());
  }

  /** Opens the object that holds the store's file {@code key}. */
  public Blob open(String key, String object, long size) {
    return new RemoteBlob(key, object, object + suffix, size, source, cache, queue);
  }

  /** Like {@link #open} after a bad read: what is cached of the object is downloaded again. */
  public Blob openAnew(String key, String object, long size) {
    queue.forget(object + suffix);
    cache.distrust(object + suffix, source.refetchInterval());
    return open(key, object, size);
  }

  /**
   * Spares the download of an upload, if the cache {@linkplain RangeCache#acceptUploads wants it}.
   */
  public void uploaded(String object, IoSupplier<InputStream> bytes) throws IOException {
    cache.addUpload(object, bytes);
  }

  /** Ends the downloads of all views. */
  @Override
  public void close() {
    queue.close();
  }
}
