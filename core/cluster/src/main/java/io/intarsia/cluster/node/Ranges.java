package io.intarsia.cluster.node;

import io.intarsia.store.error.ClusterException;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.range.RangeCache;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Serves ranges to local disks and peers, coalescing concurrent cache misses. Thread-safe. */
final class Ranges implements RangeCache.Source {
  private final RangeCache cache;
  private final Fetching fetching;
  private final LocalFilter localFilter;
  private final ConcurrentMap<ObjectRange, CompletableFuture<byte[]>> inFlight =
      new ConcurrentHashMap<>();
  private final AtomicLong cacheBytes = new AtomicLong();

  /** The source of ranges that are not in the cache. */
  interface Fetching {
    /** Fetches from a peer or the bucket; {@code forPeer} means on behalf of another node. */
    byte[] fetch(ObjectRange range, boolean forPeer) throws IOException;

    /** Fetches a range from the bucket, bypassing peers. */
    byte[] refetch(ObjectRange range) throws IOException;
  }

  Ranges(RangeCache cache, LocalFilter localFilter, Fetching fetching) {
    this.cache = cache;
    this.localFilter = localFilter;
    this.fetching = fetching;
  }

  /** Bytes that this host's disks got from the cache. */
  long cacheBytes() {
    return cacheBytes.get();
  }

  @Override
  public byte[] read(String object, long position, int length) throws IOException {
    ObjectRange range = new ObjectRange(object, position, length);
    byte[] known = held(range);
    if (known != null) {
      cacheBytes.addAndGet(length);
      return known;
    }
    return fetched(range, false);
  }

  @Override
  public boolean renew(String object) {
    cache.distrust(object);
    return true;
  }

  /** A range that the cache has, or null. */
  byte @Nullable [] held(ObjectRange range) {
    return cache.known(range.object(), range.position(), range.length());
  }

  /** Returns a range, fetching and caching it if necessary. */
  byte[] fetched(ObjectRange range, boolean forPeer) throws IOException {
    CompletableFuture<byte[]> mine = new CompletableFuture<>();
    CompletableFuture<byte[]> others = inFlight.putIfAbsent(range, mine);
    if (others != null) {
      return result(others);
    }
    try {
      // checks the cache again, since another thread may have just fetched the range
      mine.complete(
          cache.read(
              range.object(),
              range.position(),
              range.length(),
              (object, position, length) ->
                  cache.isDistrusted(object, position, length)
                      ? fetching.refetch(range)
                      : fetching.fetch(range, forPeer)));
      localFilter.add(range);
    } catch (IOException | RuntimeException | Error e) {
      mine.completeExceptionally(e);
    } finally {
      inFlight.remove(range);
    }
    return result(mine);
  }

  private static byte[] result(CompletableFuture<byte[]> fetch) throws IOException {
    try {
      return fetch.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while reading data from the cluster");
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      throw new ClusterException(
          cause == null ? e.toString() : String.valueOf(cause.getMessage()), cause);
    }
  }
}
