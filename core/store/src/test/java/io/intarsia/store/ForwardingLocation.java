package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.insert.Workers;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Path;

/** Delegates to another location; tests override individual methods. */
abstract class ForwardingLocation implements StoreBackend {
  private final StoreBackend location;

  ForwardingLocation(StoreBackend location) {
    this.location = location;
  }

  @Override
  public void prepare() throws IOException {
    location.prepare();
  }

  @Override
  public Coordination coordination() throws IOException {
    return location.coordination();
  }

  @Override
  public BlobStore blobs(String session) {
    return location.blobs(session);
  }

  @Override
  public Reserve reserve() {
    return location.reserve();
  }

  @Override
  public boolean exists() {
    return location.exists();
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    return location.storedBytes(folder);
  }

  @Override
  public Path directory() {
    return location.directory();
  }

  @Override
  public Workers workers() {
    return location.workers();
  }
}
