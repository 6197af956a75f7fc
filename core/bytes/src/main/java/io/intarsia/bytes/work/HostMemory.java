package io.intarsia.bytes.work;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What the kernel reports about the memory of the host and of this process's control groups. */
public final class HostMemory {
  public static final HostMemory LOCAL = new HostMemory(Path.of("/"));

  /** Stands for a size that is not reported. Sums of it do not overflow. */
  private static final long UNLIMITED = 1L << 60;

  private final Path root;

  HostMemory(Path root) {
    this.root = root;
  }

  /** The bytes that this process occupies, without mapped files. */
  public long resident() {
    return bytes(root.resolve("proc/self/status"), "RssAnon:", 0);
  }

  /** The bytes that the host can provide without swapping; huge if that is unknown. */
  private long availableOnHost() {
    return bytes(root.resolve("proc/meminfo"), "MemAvailable:", UNLIMITED);
  }

  /** The bytes that neither the host nor a container or service around this process is using. */
  long available() {
    long available = availableOnHost() + reclaimableByZfs();
    for (String line : lines(root.resolve("proc/self/cgroup"))) {
      String[] fields = line.split(":", 3);
      if (fields.length == 3 && (fields[1].isEmpty() || fields[1].equals("memory"))) {
        available = Math.min(available, availableInGroup(fields[1], fields[2]));
      }
    }
    return Math.max(0, available);
  }

  /** ZFS shrinks its cache on demand, but the kernel counts that cache as used. */
  private long reclaimableByZfs() {
    Path statistics = root.resolve("proc/spl/kstat/zfs/arcstats");
    return Math.max(0, bytes(statistics, "size ", 0) - bytes(statistics, "c_min ", 0));
  }

  /** The limits of a group's ancestors apply too. In cgroup v2, the controller is empty. */
  private long availableInGroup(String controller, String name) {
    boolean isV2 = controller.isEmpty();
    Path top = root.resolve("sys/fs/cgroup").resolve(controller);
    long available = UNLIMITED;
    for (Path group = Path.of(top.toString(), name);
        group != null && group.startsWith(top);
        group = group.getParent()) {
      // Above memory.high, the kernel throttles every process in the group.
      long limit =
          Math.min(
              bytes(group.resolve(isV2 ? "memory.max" : "memory.limit_in_bytes"), "", UNLIMITED),
              bytes(group.resolve("memory.high"), "", UNLIMITED));
      if (limit < UNLIMITED) {
        Path usage = group.resolve("memory.stat");
        // Shared memory, such as tmpfs or a guest's memfd, counts as cache but cannot be dropped.
        long used =
            bytes(usage, isV2 ? "anon " : "total_rss ", 0)
                + bytes(usage, isV2 ? "shmem " : "total_shmem ", 0);
        available = Math.min(available, limit - used);
      }
    }
    return available;
  }

  /** The size at the end of the first line with a prefix. */
  private static long bytes(Path file, String prefix, long fallback) {
    for (String line : lines(file)) {
      if (line.startsWith(prefix)) {
        String text = line.replace(" kB", "").replace('\t', ' ');
        try {
          long number = Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
          return line.endsWith(" kB") ? number << 10 : number;
        } catch (NumberFormatException e) {
          return fallback; // such as "max"
        }
      }
    }
    return fallback;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return List.of();
    }
  }
}
