package io.intarsia.cluster;

import io.intarsia.bytes.work.Budget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where blobs wait for their upload: on this host's disk or, if that is nearly full, in memory.
 * Thread-safe.
 */
final class StagingArea {
  /** Room for the packs of several commits, and for the VMs' writes meanwhile. */
  private static final long AMPLE_BYTES = 1L << 30;

  private final Path directory;
  private long memoryBytes;

  StagingArea(Path directory) {
    this.directory = directory;
  }

  Path directory() {
    return directory;
  }

  boolean isDiskShort() {
    return directory.toFile().getUsableSpace() < AMPLE_BYTES;
  }

  /** Creates a file that {@link SessionTempFiles} deletes if the session dies. */
  Path createFile(String session) throws IOException {
    Files.createDirectories(directory);
    return Files.createTempFile(directory, session + "-", ".blob");
  }

  synchronized boolean tryTakeMemory(long bytes) {
    boolean fits = memoryBytes + bytes <= Budget.capacity() / 2;
    memoryBytes += fits ? bytes : 0;
    return fits;
  }

  synchronized void returnMemory(long bytes) {
    memoryBytes -= bytes;
  }
}
