package io.intarsia.cluster.node;

import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.cache.RangeCache;
import io.intarsia.store.Reserve;
import io.intarsia.store.StoreHeaderFile;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The store of a cluster as a node sees it: what it has read stays readable.
 *
 * @param news runs when the mirror turns out to be stale
 */
record NodeLocation(
    ClusterLocation cluster,
    NodeCoordination coordination,
    DatabaseMirror known,
    Reachability reach,
    RangeCache.Source ranges,
    Runnable news)
    implements StoreLocation {
  @Override
  public void prepare() throws IOException {
    cluster.prepare();
  }

  /** Does not block: it is called for each opened disk, even while the database is down. */
  @Override
  public void upgrade() throws IOException {
    reach.ifUp(cluster::upgrade);
  }

  @Override
  public void requireOwn(String store) throws IOException {
    cluster.requireOwn(store);
  }

  @Override
  public void own(String store) {
    cluster.own(store);
  }

  @Override
  public String name() {
    return cluster.name();
  }

  @Override
  public boolean exists() {
    try {
      BlobStore blobs = blobs();
      return blobs.exists(StoreHeaderFile.KEY) || blobs.exists(StoreHeaderFile.COPY);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public BlobStore blobs(String session) {
    return new NodeBlobs(
        cluster.blobs(session),
        cluster.parts(),
        known,
        reach,
        ranges,
        directory().resolve("tmp"),
        news);
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    return reach.read(() -> cluster.storedBytes(folder), () -> known.bytes(folder));
  }

  @Override
  public void keepDeleted(int days) {
    cluster.keepDeleted(days);
  }

  @Override
  public long keptBytes() throws IOException {
    return cluster.keptBytes();
  }

  @Override
  public Reserve reserve() {
    return cluster.reserve();
  }

  @Override
  public StoreHost host() {
    return new NodeHost(cluster.host(), reach);
  }

  @Override
  public Path directory() {
    return cluster.directory();
  }
}
