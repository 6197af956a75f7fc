package io.intarsia.library.defaults;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.release.ReleaseStates;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Follows the {@link Derivation derivations} of versions. */
public final class Ancestry {
  private static final int MAX_VERSIONS = 200;

  private Ancestry() {}

  /** The history of a version which is about to be made from these. */
  static History of(Catalog catalog, List<Version> sources) throws IOException {
    Set<Long> contained = new LinkedHashSet<>();
    Deque<Version> pending = new ArrayDeque<>(sources);
    Set<VersionId> seen = new HashSet<>();
    while (!pending.isEmpty() && seen.size() < MAX_VERSIONS) {
      Version next = pending.remove();
      if (seen.add(next.id())) {
        contained.add(millis(next));
        pending.addAll(sources(catalog, next));
      }
    }
    return new History(List.copyOf(contained), List.of());
  }

  /** The history of a stored version, for another store. */
  public static History toSend(Catalog catalog, Image image, Version version) throws IOException {
    List<Long> own = Derivation.of(catalog, version).sources();
    if (own.isEmpty()) {
      return History.NONE;
    }
    Set<Long> contained = new LinkedHashSet<>(own);
    contained.addAll(of(catalog, sources(catalog, version)).contained());
    ReleaseStates states = new ReleaseStates(catalog);
    List<Long> settled = new ArrayList<>();
    for (Version other : catalog.versions(image.id(), true).reversed()) {
      // One that is older, but arrived later, was copied without a check.
      boolean isRanked =
          other.recordNumber() < version.recordNumber()
              || other.created().isAfter(version.created());
      if (settled.size() < MAX_VERSIONS
          && isRanked
          && !states.wasNeverReleased(image, other.id().number())) {
        settled.add(millis(other));
      }
    }
    return new History(List.copyOf(contained), settled);
  }

  /** The sources of a version that this store has or had, or else its nearest ancestor here. */
  static List<Version> sources(Catalog catalog, Version version) throws IOException {
    List<Long> times = Derivation.of(catalog, version).sources();
    VersionId id = times.isEmpty() ? null : version.derivedFrom();
    Version parent = id == null ? null : catalog.version(id);
    List<Version> found = new ArrayList<>();
    if (parent != null && times.contains(millis(parent))) {
      found.add(parent);
    }
    if (found.size() < times.size()) {
      catalog.versions(version.id().imageId(), true).stream()
          .filter(each -> times.contains(millis(each)) && !each.id().equals(id))
          .forEach(found::add);
    }
    return found.isEmpty() && parent != null ? List.of(parent) : found;
  }

  static long millis(Version version) {
    return version.created().toEpochMilli();
  }
}
