package io.intarsia.boot.qemu;

import io.intarsia.bytes.debug.DebugLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * Measures how long a VM has waited for the host's processors and storage. A guest that is idle, or
 * that hangs in a loop while it has a processor, does not wait. Only for the thread that uses QEMU.
 */
public final class HostDelays {
  private static final long SAMPLE_NANOS = Duration.ofMillis(500).toNanos();

  private final Qemu qemu;
  private final Map<String, Long> queuedNanosByThread = new HashMap<>();
  private long requests;
  private long requestNanos;
  private long sampledNanos = System.nanoTime();
  private long totalNanos;

  public HostDelays(Qemu qemu) {
    this.qemu = qemu;
  }

  /** The waits so far. Call this regularly, so that simultaneous waits count only once. */
  public long totalNanos() {
    long interval = System.nanoTime() - sampledNanos;
    if (interval >= SAMPLE_NANOS) {
      sampledNanos += interval;
      long processor = processorWait();
      long storage = storageWait(interval);
      // A wait is reported when it ends, so it may have begun before this interval.
      totalNanos += Math.min(processor + storage, Math.max(interval, Math.max(processor, storage)));
    }
    return totalNanos;
  }

  /** The longest time that a thread has spent in a run queue since the last sample. */
  private long processorWait() {
    File[] threads = new File("/proc/" + qemu.pid() + "/task").listFiles();
    long longest = 0;
    for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
      try {
        String[] fields = Files.readString(thread.toPath().resolve("schedstat")).split(" ", 3);
        long queued = Long.parseLong(fields[1]);
        Long before = queuedNanosByThread.put(thread.getName(), queued);
        longest = Math.max(longest, queued - (before == null ? 0 : before));
      } catch (IOException e) {
        // The thread has ended.
      }
    }
    return longest;
  }

  /** Requests overlap, so their sum counts only up to the interval, or one request's latency. */
  private long storageWait(long interval) {
    long newRequests = -requests;
    long newNanos = -requestNanos;
    try {
      for (JsonNode disk : qemu.execute("query-blockstats", "")) {
        for (String kind : List.of("rd", "wr", "flush")) {
          newRequests += disk.at("/stats/" + kind + "_operations").asLong(0);
          newNanos += disk.at("/stats/" + kind + "_total_time_ns").asLong(0);
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot read QEMU's statistics", e); // its next poll fails too
      return 0;
    }
    requests += newRequests;
    requestNanos += newNanos;
    return Math.min(newNanos, Math.max(interval, newNanos / Math.max(1, newRequests)));
  }
}
