package io.intarsia.nightly.worker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
    Runtime jvm = Runtime.getRuntime();
    if (usedHeap() > jvm.maxMemory() / 2) {
      System.gc();
    }
    return new ProcessSize(usedHeap(), resident(), countOpenFiles()).isTooLarge(jvm.maxMemory());
  }

  boolean isTooLarge(long maxHeapBytes) {
    return usedHeapBytes > maxHeapBytes / 2
        || residentBytes > maxHeapBytes + MAX_NATIVE_BYTES
        || openFiles > MAX_OPEN_FILES;
  }

  private static long usedHeap() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long resident() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith("RssAnon:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }

  private static long countOpenFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
      return files.count();
    }
  }
}
