package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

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

  /** If the checkpoint covers more files, their range narrows, because each costs a request. */
  private static final double MAX_RECORD_FILES = 10_000;

  /**
   * @param different the files that differ from the store's, or are unreadable
   */
  record Findings(List<String> same, List<String> different, long bytes) {
    long files() {
      return (long) same.size() + different.size();
    }
  }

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

  /** The files in the range, or the nearest file if it is empty. */
  List<String> select(Collection<String> files, Predicate<String> isInCheckpoint) {
    long records = files.stream().filter(isInCheckpoint).count();
    double recordWidth = percent >= 100 ? 1 : width() * Math.min(1, MAX_RECORD_FILES / records);
    List<String> selected = new ArrayList<>();
    for (String file : files) {
      if (distance(file) < (isInCheckpoint.test(file) ? recordWidth : width())) {
        selected.add(file);
      }
    }
    if (selected.isEmpty()) {
      files.stream().min(Comparator.comparingDouble(this::distance)).ifPresent(selected::add);
    }
    selected.sort(null);
    return selected;
  }

  /** Downloads the sample from a mirror that has just been updated to the snapshot. */
  Findings compare(
      Remote remote, Snapshot snapshot, MirrorUpdate update, Path store, Progress progress)
      throws IOException {
    Map<String, Long> sizes = new LinkedHashMap<>(snapshot.metadata());
    snapshot
        .packs()
        .forEach((pack, bytes) -> {
          sizes.put(pack, bytes);
          String parity = Layout.parityOf(pack);
          sizes.put(parity, store.resolve(parity).toFile().length());
        });
    sizes
        .entrySet()
        .removeIf(file ->
            file.getValue() == 0
                || !update.holds(file.getKey())
                || Layout.isMutable(file.getKey()));
    Set<String> archived = remote.archived(MirrorState.DEPTH);
    if (sizes.keySet().stream().anyMatch(file -> archived.contains(file) && takes(file))) {
      progress.note("files in an archive storage class cannot be read, and were not verified");
    }
    sizes.keySet().removeAll(archived);
    sizes.keySet().retainAll(Set.copyOf(select(sizes.keySet(), update::isInCheckpoint)));
    List<Comparison> found = new ArrayList<>();
    progress.begin(
        "verifying the mirror", sizes.values().stream().mapToLong(Long::longValue).sum());
    try {
      for (boolean isMetadata : List.of(true, false)) {
        List<String> files =
            Layout.select(
                sizes.keySet(), file -> snapshot.metadata().containsKey(file) == isMetadata);
        Comparison part =
            isMetadata
                ? Comparison.of(remote, snapshot, files, null, progress)
                : Comparison.of(remote, store, files, null, progress);
        if (!part.absent().isEmpty()) {
          throw new LibraryException(
              "cannot verify %s: rclone no longer finds %s; check that the destination is still available, and run the command again"
                  .formatted(remote, MirrorResult.names(part.absent())));
        }
        found.add(part);
      }
    } finally {
      progress.end();
    }
    List<String> same = found.stream().flatMap(each -> each.same().stream()).toList();
    List<String> different = found.stream().flatMap(each -> each.different().stream()).toList();
    Set<String> compared = new HashSet<>(same);
    compared.addAll(different);
    if (!compared.containsAll(Layout.select(sizes.keySet(), Layout::isPack))) {
      throw new MirrorUpdate.PackReplacedException();
    }
    long bytes = compared.stream().mapToLong(file -> sizes.getOrDefault(file, 0L)).sum();
    return new Findings(same, different, bytes);
  }
}
