package io.intarsia.nightly.worker;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.HostMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The resources that a process holds between two backups.
 *
 * @param residentBytes without mapped files
 */
public record ProcessSize(long usedHeapBytes, long residentBytes, long openFiles) {
  /** Room for compiled code, stacks and compression buffers. */
  private static final long MAX_NATIVE_BYTES = 200L << 20;

  /** Half of the usual limit. */
  private static final long MAX_OPEN_FILES = 512;

  /** Whether this process has grown so much that the next backup is better off in a new one. */
  public static boolean hasGrown() throws IOException {
    if (usedHeap() > Budget.baseHeap() / 2) {
      System.gc();
    }
    return new ProcessSize(usedHeap(), HostMemory.LOCAL.resident(), countOpenFiles())
        .isTooLarge(Budget.baseHeap());
  }

  boolean isTooLarge(long baseHeapBytes) {
    return usedHeapBytes > baseHeapBytes / 2
        || residentBytes > baseHeapBytes + MAX_NATIVE_BYTES
        || openFiles > MAX_OPEN_FILES;
  }

  private static long usedHeap() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long countOpenFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
      return files.count();
    }
  }
}
