package io.intarsia.library.cache;

import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Chooses what most default versions need. Used by one thread. */
final class Popularity<U> {
  private final DefaultVersions versions;
  private final Units<U> units;
  private final Tally tally = new Tally(Tally.USUAL_SLOTS);

  /** What a cache keeps as a whole: chunks, or frames. */
  interface Units<U> {
    /** Those that are needed to read a chunk. */
    List<U> of(Fingerprint chunk) throws IOException;

    /** Tells units apart; evenly spread. */
    long key(U unit);

    /** What a unit takes in the cache, above 0. */
    int bytes(U unit) throws IOException;
  }

  /** Takes what was chosen, in the order of the versions and their disks. */
  @FunctionalInterface
  interface Choice<U> {
    /**
     * A unit.
     *
     * @param version the first that needs it
     * @param endBytes what it takes together with all that are needed more
     */
    void take(U unit, int version, long endBytes) throws IOException;
  }

  /** Counts. */
  Popularity(DefaultVersions versions, Units<U> units) throws IOException {
    this.versions = versions;
    this.units = units;
    versions.walk(
        "finding shared contents",
        this::needed,
        (version, needed) -> {
          for (U unit : needed) {
            if (!tally.count(units.key(unit), version)) {
              tally.add(units.key(unit), version, units.bytes(unit));
            }
          }
        });
  }

  private List<U> needed(List<DefaultVersions.Piece> pieces) throws IOException {
    Set<U> needed = new LinkedHashSet<>();
    for (DefaultVersions.Piece piece : pieces) {
      needed.addAll(units.of(piece.chunk()));
    }
    return List.copyOf(needed);
  }

  /** Puts what a chunk needs before other units that as many versions need. */
  void prefer(Fingerprint chunk) throws IOException {
    units.of(chunk).forEach(unit -> tally.prefer(units.key(unit)));
  }

  /** Chooses the most needed units that fit into a size. Called once. */
  void choose(long sizeBytes, Choice<U> choice) throws IOException {
    Tally.Row row = tally.row();
    versions.walk(
        "choosing contents",
        this::needed,
        (version, needed) -> {
          for (U unit : needed) {
            long end = row.place(units.key(unit));
            if (end >= 0 && end <= sizeBytes) {
              choice.take(unit, version, end);
            }
          }
        });
  }
}
