package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecordCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/**
 * Gives a state to the versions that releases up to 0.8.0 stored without one. The first change of
 * an image's default version records these states. Serves one operation.
 */
final class StateMigration {
  private static final int VERSIONS_PER_RECORD = 10_000;

  private final Catalog catalog;
  private final Map<Long, Set<Long>> heldBack = new HashMap<>();

  StateMigration(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The changes after which all of an image's versions have a state. */
  List<CatalogChange> changes(long image) throws IOException {
    List<VersionStatus.Entry> entries = new ArrayList<>();
    for (Version version : catalog.versions(image, true)) {
      if (catalog.status(version.id()).decision() == null) {
        entries.add(
            new VersionStatus.Entry(version.id(), VersionStatus.of(state(version.id()), "")));
      }
    }
    return entries.stream()
        .gather(Gatherers.windowFixed(VERSIONS_PER_RECORD))
        .<CatalogChange>map(CatalogChange.StatusChanged::new)
        .toList();
  }

  /** The state that a version without one will get. A read-only store never records it. */
  ReleaseState state(VersionId id) throws IOException {
    if (!heldBack.containsKey(id.imageId())) {
      heldBack.put(id.imageId(), replayPins(id.imageId()));
    }
    return heldBack.get(id.imageId()).contains(id.number())
        ? ReleaseState.CANDIDATE
        : ReleaseState.RELEASED;
  }

  /** The versions that were added behind a pin, and have never been the default. */
  private Set<Long> replayPins(long image) throws IOException {
    Set<Long> held = new HashSet<>();
    TreeSet<Long> present = new TreeSet<>(Set.of(0L));
    long pinned = Long.MAX_VALUE;
    long first =
        catalog.versions(image, true).stream().mapToLong(Version::recordNumber).min().orElse(1);
    for (long number = first, last = catalog.lastRecord(); number <= last; number++) {
      byte[] payload = catalog.record(number);
      switch (payload == null ? null : VersionRecordCodec.decode(payload).change()) {
        case CatalogChange.VersionAdded added when added.id().imageId() == image -> {
          present.add(added.id().number());
          if (added.id().number() > pinned) {
            held.add(added.id().number());
          }
        }
        case CatalogChange.VersionUndeleted(VersionId id) when id.imageId() == image ->
            present.add(id.number());
        case CatalogChange.VersionRemoved(VersionId id, _) when id.imageId() == image -> {
          present.remove(id.number());
          pinned = pinned == id.number() ? Long.MAX_VALUE : pinned;
        }
        case CatalogChange.DefaultSet set when set.imageId() == image ->
            pinned = Objects.requireNonNullElse(set.number(), Long.MAX_VALUE);
        case null, default -> {}
      }
      held.remove(Math.min(pinned, present.last()));
    }
    return held;
  }
}
