package io.intarsia.store.read;

import com.sun.management.OperatingSystemMXBean;
import io.intarsia.store.FrameId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Frames that a cache dropped, in a file from which parts of them are read again. It is an aid
 * only: where it cannot be written, frames are just gone. Thread-safe.
 */
final class DroppedFrames {
  private static final long MAX_BYTES = 8L << 30;

  /** Of the memory of the machine, since a frame is decompressed faster than a disk reads. */
  private static final int MEMORY_PART = 4;

  /** Of the room that is free on the disk. */
  private static final int DISK_PART = 8;

  private final Path directory;

  /** Made for the first frame; null before, and at the end. */
  private volatile @Nullable FrameFile file;

  private boolean isOver;

  DroppedFrames(Path directory) {
    this.directory = directory;
  }

  void add(FrameId frame, byte[] plain) {
    try {
      FrameFile known = file();
      if (known != null) {
        known.write(frame, plain);
      }
    } catch (IOException e) {
      close();
    }
  }

  private synchronized @Nullable FrameFile file() throws IOException {
    if (file == null && !isOver) {
      long memory =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
      long free = Files.getFileStore(directory).getUsableSpace();
      long most = Math.min(memory / MEMORY_PART, free / DISK_PART);
      file = new FrameFile(directory, Math.min(MAX_BYTES, most));
    }
    return file;
  }

  boolean has(FrameId frame) {
    FrameFile known = file;
    return known != null && known.has(frame);
  }

  /** Reads a part of a frame; false if it is not here. */
  boolean read(FrameId frame, int from, byte[] into, int offset, int length) {
    FrameFile known = file;
    if (known == null) {
      return false;
    }
    try {
      return known.read(frame, from, into, offset, length);
    } catch (IOException e) {
      close();
      return false;
    }
  }

  /** Gives the room back. */
  synchronized void close() {
    isOver = true;
    FrameFile last = file;
    file = null;
    if (last != null) {
      try {
        last.close();
      } catch (IOException e) {
        return; // it has no name, so nothing of it stays
      }
    }
  }
}
