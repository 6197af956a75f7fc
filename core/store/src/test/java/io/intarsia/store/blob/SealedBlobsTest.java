package io.intarsia.store.blob;

import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.FileSystems;

/** Encrypted blobs obey the same contract as plain ones. */
class SealedBlobsTest extends BlobStoreContract {
  @Override
  public BlobStore blobs() throws IOException {
    MemoryBlobs raw = new MemoryBlobs();
    Secret secret = Secret.of(TestKeys.hexadecimal(1));
    return KeyChanges.create(raw, FileSystems.getDefault(), new byte[16], secret).keys().blobs(raw);
  }
}
