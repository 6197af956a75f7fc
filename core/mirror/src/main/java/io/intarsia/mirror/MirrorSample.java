package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A share of a mirror's immutable files; each update compares all the others. A file's name hashes
 * to a position from 0 to 1, and a sample is a wrapping range of positions.
 *
 * @param start from 0 to 1
 * @param percent above 0, and at most 100
 */
record MirrorSample(double start, double percent) {
  /**
   * Ranges that divided the circle evenly would show each of two alternating disks the same half of
   * its files forever.
   */
  private static final double DRIFT = 1.03;

  /**
   * @param different the files that differ from the store's, or are unreadable
   */
  record Findings(long files, long bytes, List<String> different) {}

  private double width() {
    return percent / 100 * DRIFT;
  }

  /** Where the next sample begins. */
  double end() {
    return (start + width()) % 1;
  }

  boolean takes(String file) {
    return distance(file) < width();
  }

  /** From the start of the range to a file's position. */
  private double distance(String file) {
    // The high bits of such a UUID are those of the name's MD5.
    long hash =
        UUID.nameUUIDFromBytes(file.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    return ((hash >>> 32) / 0x1p32 - start + 1) % 1;
  }

  /** Downloads the sample from a mirror that has just been updated to the snapshot. */
  Findings compare(Remote remote, Snapshot snapshot, Path store, Progress progress)
      throws IOException {
    Map<String, Long> sizes = new TreeMap<>(snapshot.metadata());
    snapshot
        .packs()
        .forEach((pack, bytes) -> {
          sizes.put(pack, bytes);
          String parity = Layout.parityOf(pack);
          sizes.put(parity, store.resolve(parity).toFile().length());
        });
    sizes.entrySet().removeIf(file -> file.getValue() == 0 || Layout.isMutable(file.getKey()));
    Set<String> archived = remote.archived(MirrorState.DEPTH);
    // The range may be empty, but a verification must read something.
    String nearest =
        sizes.keySet().stream()
            .filter(file -> !archived.contains(file))
            .min(Comparator.comparingDouble(this::distance))
            .orElse("");
    sizes.keySet().removeIf(file -> !takes(file) && !file.equals(nearest));
    if (sizes.keySet().removeAll(archived)) {
      progress.note("files in an archive storage class cannot be read, and were not verified");
    }
    List<String> compared = new ArrayList<>();
    List<String> different = new ArrayList<>();
    progress.begin(
        "verifying the mirror", sizes.values().stream().mapToLong(Long::longValue).sum());
    try {
      for (boolean isMetadata : List.of(true, false)) {
        List<String> files =
            Layout.select(
                sizes.keySet(), file -> snapshot.metadata().containsKey(file) == isMetadata);
        Path directory = isMetadata ? snapshot.directory() : store;
        Comparison found = Comparison.of(remote, directory, files, null, progress);
        compared.addAll(found.same());
        different.addAll(found.different());
      }
    } finally {
      progress.end();
    }
    compared.addAll(different);
    long bytes = compared.stream().mapToLong(file -> sizes.getOrDefault(file, 0L)).sum();
    return new Findings(compared.size(), bytes, different);
  }
}
