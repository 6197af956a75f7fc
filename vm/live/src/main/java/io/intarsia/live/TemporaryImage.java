package io.intarsia.live;

import io.intarsia.bytes.WritableDisk;
import java.io.IOException;

/** A live image that is discarded on close, along with its uncommitted writes. */
public final class TemporaryImage implements AutoCloseable {
  private final LiveImages images;
  private final String name;
  private final WritableDisk disk;

  TemporaryImage(LiveImages images, String name, WritableDisk disk) {
    this.images = images;
    this.name = name;
    this.disk = disk;
  }

  public String name() {
    return name;
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // otherwise the image would be left behind
    try {
      disk.close();
      images.discard(name);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
