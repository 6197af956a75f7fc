package io.intarsia.cluster.node;

import io.intarsia.store.range.DownloadSource;
import io.intarsia.store.range.ObjectRange;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.range.RequestSizes;
import java.io.IOException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Where a node gets what its cache lacks, for its own disks or for a peer. Thread-safe. */
record NodeSource(
    RangeCache cache, LocalFilter localFilter, PeerFetch fetch, boolean forPeer, LongConsumer hits)
    implements DownloadSource {
  @Override
  public byte[] read(String object, long position, int length) throws IOException {
    ObjectRange range = new ObjectRange(object, position, length);
    byte[] bytes = cache.isDistrusted(range) ? fetch.store(range) : fetch.fetch(range, forPeer);
    localFilter.add(range);
    return bytes;
  }

  @Override
  public byte @Nullable [] readIfStalled(ObjectRange range) throws IOException {
    byte[] bytes = fetch.isStalled() && !cache.isDistrusted(range) ? fetch.askHolders(range) : null;
    if (bytes != null) {
      localFilter.add(range);
    }
    return bytes;
  }

  /** A peer has already widened its request as it sees fit. */
  @Override
  public RequestSizes sizes() {
    if (forPeer) {
      return RequestSizes.EXACT;
    }
    return fetch.hasPeers() ? RequestSizes.PEERS : RequestSizes.SINGLE_NODE;
  }

  @Override
  public void served(ObjectRange range, boolean wasCached) {
    hits.accept(wasCached ? range.length() : 0);
  }
}
