package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.ForwardingBlobs;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a process that is killed at a chosen operation. That operation is either skipped or
 * completed without being acknowledged, and all later ones fail.
 */
final class FailingLocation extends ForwardingLocation {
  private final boolean completesLastOperation;
  private long remainingOperations;
  private boolean dead;

  /**
   * @param crashAfter the number of operations that succeed
   * @param completesLastOperation whether the fatal operation takes effect
   */
  FailingLocation(Path directory, long crashAfter, boolean completesLastOperation) {
    super(StoreBackend.of(directory));
    this.remainingOperations = crashAfter;
    this.completesLastOperation = completesLastOperation;
  }

  boolean hasFailed() {
    return dead;
  }

  @FunctionalInterface
  private interface Operation {
    void run() throws IOException;
  }

  private synchronized void operate(Operation operation) throws IOException {
    if (dead) {
      throw new IOException("dead");
    }
    if (remainingOperations-- > 0) {
      operation.run();
      return;
    }
    dead = true;
    if (completesLastOperation) {
      operation.run();
    }
    throw new IOException("killed");
  }

  @Override
  public BlobStore blobs(String temporaryPrefix) {
    return new FailingBlobs(super.blobs(temporaryPrefix));
  }

  private final class FailingBlobs extends ForwardingBlobs {
    FailingBlobs(BlobStore blobs) {
      super(blobs);
    }

    @Override
    public BlobWriter create(String key) throws IOException {
      BlobWriter[] writer = new BlobWriter[1];
      operate(() -> writer[0] = super.create(key));
      return new FailingWriter(writer[0]);
    }

    @Override
    public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
      boolean[] done = new boolean[1];
      operate(() -> done[0] = super.replace(key, before, bytes));
      return done[0];
    }

    @Override
    public void delete(String key) throws IOException {
      operate(() -> super.delete(key));
    }
  }

  private final class FailingWriter implements BlobWriter {
    private final BlobWriter writer;

    FailingWriter(BlobWriter writer) {
      this.writer = writer;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      operate(() -> writer.write(bytes, offset, length));
    }

    @Override
    public long length() {
      return writer.length();
    }

    @Override
    public void commit() throws IOException {
      operate(writer::commit);
    }

    @Override
    public void close() throws IOException {
      if (!dead) {
        writer.close();
      }
    }
  }
}
