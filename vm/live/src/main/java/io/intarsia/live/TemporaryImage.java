package io.intarsia.live;

import io.intarsia.bytes.WritableDisk;
import java.io.IOException;

/** A live image for one piece of work. Closing it discards it with all that was not committed. */
public final class TemporaryImage implements AutoCloseable {
  private final LiveImages images;
  private final String name;
  private final WritableDisk disk;

  TemporaryImage(LiveImages images, String name, WritableDisk disk) {
    this.images = images;
    this.name = name;
    this.disk = disk;
  }

  /** Its name among the live images. */
  public String name() {
    return name;
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // else the image would stay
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
