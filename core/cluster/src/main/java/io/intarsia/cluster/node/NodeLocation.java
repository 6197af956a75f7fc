package io.intarsia.cluster.node;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.database.BlobRows;
import io.intarsia.store.HostCache;
import io.intarsia.store.Reserve;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreHeaderFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiFunction;

/**
 * A node's view of the cluster's store, in which cached data stays readable during an outage.
 *
 * @param onStale runs when the mirror turns out to be stale
 */
record NodeLocation(
    ClusterLocation cluster,
    NodeCoordination coordination,
    DatabaseMirror mirror,
    Reachability reachability,
    Downloads downloads,
    NodeCalls calls,
    Runnable onStale)
    implements StoreBackend {
  @Override
  public void prepare() throws IOException {
    cluster.prepare();
  }

  /** Does not block: it is called for each opened disk, even while the database is down. */
  @Override
  public void upgrade() throws IOException {
    reachability.ifUp(cluster.parts().values()::upgrade);
  }

  @Override
  public DiskServers diskServers() {
    return cluster.diskServers();
  }

  @Override
  public void probeWrite() throws IOException {
    cluster.probeWrite();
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
    return blobs(session, (_, blob) -> blob);
  }

  NodeBlobs blobs(String session, BiFunction<BlobRows.Row, Blob, Blob> wrapper) {
    return new NodeBlobs(
        cluster.blobs(session), cluster.parts(), mirror, reachability, downloads, onStale, wrapper);
  }

  @Override
  public boolean cachesIndex() throws IOException {
    return mirror.bytes(IndexLayout.PREFIX) <= cluster.parts().cache().limit() / 2;
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    return reachability.read(() -> cluster.storedBytes(folder), () -> mirror.bytes(folder));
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
    return new NodeHost(cluster.host(), reachability, calls);
  }

  @Override
  public Path directory() {
    return cluster.directory();
  }

  @Override
  public HostCache cache() {
    return cluster.cache();
  }
}
