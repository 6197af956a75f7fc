package io.intarsia.live;

import io.intarsia.library.live.LiveRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A live image that is discarded on close or after a crash, along with its uncommitted writes. Its
 * flushes therefore skip their syncs until it is committed or kept.
 */
public final class TemporaryImage implements AutoCloseable {
  private final LiveImages images;
  private final LiveDirectory directory;
  private final LiveRecord live;
  private final SharedDisk disk;
  private boolean kept;

  TemporaryImage(LiveImages images, LiveDirectory directory, LiveRecord live, SharedDisk disk) {
    this.images = images;
    this.directory = directory;
    this.live = live;
    this.disk = disk;
  }

  public String name() {
    return live.name();
  }

  /** The default path of its commit socket, which a killed process leaves behind. */
  public Path socket() {
    return directory.of(live).resolve(CommitSocket.NAME);
  }

  /** Syncs all writes, which is the only way to learn that the host has failed to store one. */
  public void sync() throws IOException {
    disk.disk().makeDurable();
  }

  /** Turns it into an ordinary live image, which outlasts this process. */
  public void keep() throws IOException {
    sync();
    directory.markPermanent(live);
    kept = true;
    disk.setTemporary(false);
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // otherwise the image would be left behind
    try (Closeable _ = this::discardUnlessKept) {
      disk.close(); // fails on a full disk, which the discard relieves
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void discardUnlessKept() throws IOException {
    if (!kept) {
      images.discardTemporary(live.name());
    }
  }
}
