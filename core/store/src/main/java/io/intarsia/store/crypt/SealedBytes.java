package io.intarsia.store.crypt;

import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlob;
import io.intarsia.store.blob.MemoryBlobs;
import java.io.IOException;

/** Sealed files that exist only in memory. No method rereads the store's keys for each file. */
public final class SealedBytes {
  private SealedBytes() {}

  /** Takes an epoch that {@link KeyRing#epochToWrite} has returned. */
  public static byte[] seal(KeyRing keys, int epoch, String name, byte[] plain) throws IOException {
    MemoryBlobs memory = new MemoryBlobs();
    byte[] header = SealedLayout.newHeader(epoch);
    try (BlobWriter writer =
        new SealedWriter(memory.create(name), header, SealedLayout.key(keys, name, header))) {
      writer.write(plain, 0, plain.length);
      writer.commit();
    }
    return Blobs.readAll(memory, name, Integer.MAX_VALUE);
  }

  /** Throws {@link DamagedException} unless the bytes were sealed under this name. */
  public static byte[] open(KeyRing keys, String name, byte[] sealed) throws IOException {
    Blob raw = new MemoryBlob(name, sealed);
    try (Blob blob =
        new SealedBlob(name, raw, SealedLayout.key(keys, name, SealedBlobs.header(name, raw)))) {
      byte[] plain = new byte[(int) blob.size()];
      blob.read(0, plain, 0, plain.length);
      return plain;
    }
  }
}
