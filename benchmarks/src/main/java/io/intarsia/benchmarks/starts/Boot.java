package io.intarsia.benchmarks.starts;

import io.intarsia.library.boot.BootTrace;
import io.intarsia.store.range.ObjectRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * What a guest reads until its login prompt, like a Debian 12 image: 3,362 reads in 40 % of its
 * frames. Before, the node reads what describes the disk.
 *
 * @param reads the ranges that are needed for the first time, in order
 */
record Boot(List<Read> reads) {
  private static final int READS = 3362;
  private static final int FRAMES = 237;
  private static final int READ_FRAMES = 95;

  /** Ranges that the node reads before it knows where the disk's bytes are. */
  static final int DESCRIPTIONS = 9;

  private static final long GUEST_NANOS = 8_000_000_000L;

  /** What a frame holds of the disk. */
  static final long FRAME_BYTES = 2 << 20;

  /**
   * @param disk where the guest reads; negative for what describes the disk
   * @param afterNanos how long the guest works before it needs the range
   */
  record Read(ObjectRange range, long disk, long afterNanos) {}

  static Boot debian(RandomGenerator random) {
    List<Read> reads = new ArrayList<>();
    for (int i = 0; i < DESCRIPTIONS; i++) {
      reads.add(new Read(new ObjectRange("packs/00/objects", i * 200_000L, 200_000), -1, 0));
    }
    List<ObjectRange> frames = new ArrayList<>();
    long position = 0;
    for (int i = 0; i < FRAMES; i++) {
      int length = random.nextInt(500_000, 1_200_000); // 2 MiB, compressed
      frames.add(new ObjectRange("packs/01/data", position, length));
      position += length;
    }
    List<Integer> order = new ArrayList<>(IntStream.range(0, FRAMES).boxed().toList());
    Collections.shuffle(order, random);
    long before = 0;
    for (int i = 0; i < READ_FRAMES; i++) {
      // most frames are new at the beginning, later reads are often in known ones
      long read = (long) (READS * Math.pow((double) i / READ_FRAMES, 1.5));
      int frame = order.get(i);
      reads.add(
          new Read(
              frames.get(frame), frame * FRAME_BYTES, (read - before) * (GUEST_NANOS / READS)));
      before = read;
    }
    return new Boot(List.copyOf(reads));
  }

  /** The ranges that a trace names, in its order. */
  Set<ObjectRange> named(BootTrace trace) {
    Map<Long, ObjectRange> byPlace = new HashMap<>();
    reads.forEach(read -> byPlace.put(read.disk, read.range));
    Set<ObjectRange> named = new LinkedHashSet<>();
    for (BootTrace.Run run : trace.runs()) {
      for (long at = run.offset(); at < run.offset() + run.length(); at += FRAME_BYTES) {
        named.add(Objects.requireNonNull(byPlace.get(at)));
      }
    }
    return named;
  }

  long bytes() {
    return reads.stream().mapToLong(read -> read.range.length()).sum();
  }
}
