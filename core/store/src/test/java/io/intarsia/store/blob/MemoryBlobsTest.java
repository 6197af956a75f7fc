package io.intarsia.store.blob;

class MemoryBlobsTest extends BlobStoreContract {
  @Override
  public BlobStore blobs() {
    return new MemoryBlobs();
  }
}
