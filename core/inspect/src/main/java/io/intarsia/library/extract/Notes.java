package io.intarsia.library.extract;

import io.intarsia.library.extract.ExtractResult.NotKept;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Collects what could not be preserved, grouped by kind, and the names of damaged files. */
final class Notes {
  /** Names of damaged files that are kept, about 100 bytes each. */
  private static final int MAX_DAMAGED = 500_000;

  private static final int MAX_NAMED = 100;

  private final Map<String, Kind> kinds = new LinkedHashMap<>();
  private final List<byte[]> damaged = new ArrayList<>();
  private final List<String> omissions = new ArrayList<>();
  private long omitted;
  private long missing;
  private long damagedLeftOut;

  private static final class Kind {
    private final byte[] first;
    private long count;

    Kind(byte[] first) {
      this.first = first;
    }
  }

  /**
   * Counts a file under {@code what}, the start of a sentence from a small fixed set. The path
   * inside the image is requested only for the first file of a kind.
   */
  void add(String what, Supplier<byte[]> path) {
    kinds.computeIfAbsent(what, _ -> new Kind(path.get())).count++;
  }

  /** Counts a file or directory that should be there and is not. */
  void addMissing(String what, Supplier<byte[]> path) {
    missing++;
    add(what, path);
  }

  /** Counts a missing entry, and names it if it is among the first. */
  void addOmitted(Omission omission, Supplier<byte[]> path) {
    addMissing(omission.summary(), path);
    if (omitted++ < MAX_NAMED) {
      omissions.add(new NotKept(omission.warning(), 1, path.get()).toString());
    }
  }

  /** A warning for each named entry, and one that counts the others. */
  List<String> omissions() {
    List<String> all = new ArrayList<>(omissions);
    if (omitted > MAX_NAMED) {
      all.add(
          "skipping "
              + (omitted - MAX_NAMED)
              + " more; 'intarsia ls -R' marks placeholders and encrypted files");
    }
    return all;
  }

  /** Records a file or directory with lost data. */
  void addDamaged(Supplier<byte[]> path) {
    if (damaged.size() < MAX_DAMAGED) {
      damaged.add(path.get());
    } else {
      damagedLeftOut++;
    }
  }

  /** All of it, in the order in which it was met. */
  ExtractResult result() {
    List<NotKept> notKept = new ArrayList<>(kinds.size());
    kinds.forEach((what, kind) -> notKept.add(new NotKept(what, kind.count, kind.first)));
    return new ExtractResult(notKept, missing, damaged, damagedLeftOut);
  }
}
