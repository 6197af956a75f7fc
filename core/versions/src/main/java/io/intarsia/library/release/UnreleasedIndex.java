package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecordCodec;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The present versions of each image that were never released. The catalog cannot select them,
 * because states may be encrypted, or not yet migrated. This reads an image's history once, and
 * then follows the records, so that a list does not visit every version. Thread-safe.
 */
public final class UnreleasedIndex {
  /** Beyond this many new records, starting afresh is cheaper. */
  private static final int MAX_LAG = 10_000;

  private final Map<Long, Set<Long>> byImage = new HashMap<>();

  /** For each changed image in {@link #byImage}, the versions that may have to be added. */
  private final Map<Long, Set<Long>> changed = new HashMap<>();

  private long position;
  private List<Long> losses = List.of();

  /** The numbers of an image's candidates and rejected versions. */
  public synchronized Set<Long> of(Catalog catalog, long imageId) throws IOException {
    catchUp(catalog);
    Set<Long> known = byImage.get(imageId);
    if (known != null && !changed.containsKey(imageId)) {
      return known;
    }
    Set<Long> numbers = new HashSet<>(changed.getOrDefault(imageId, Set.of()));
    if (known == null) {
      catalog.versions(imageId, false).forEach(each -> numbers.add(each.id().number()));
    } else {
      numbers.addAll(known);
    }
    Set<Long> found = unreleased(catalog, imageId, numbers);
    byImage.put(imageId, found);
    changed.remove(imageId);
    return found;
  }

  private static Set<Long> unreleased(Catalog catalog, long imageId, Set<Long> numbers)
      throws IOException {
    ReleaseStates states = new ReleaseStates(catalog);
    Image image = catalog.image(imageId);
    Set<Long> found = new HashSet<>();
    for (long number : numbers) {
      if (image != null && states.wasNeverReleased(image, number)) {
        Version version = catalog.version(new VersionId(imageId, number));
        if (version != null && version.present()) {
          found.add(number);
        }
      }
    }
    return Set.copyOf(found);
  }

  private void catchUp(Catalog catalog) throws IOException {
    long last = catalog.lastRecord();
    List<Long> lost = catalog.unacceptedLosses();
    if (last < position || last - position > MAX_LAG || !lost.equals(losses)) {
      forget();
    }
    for (long number = position + 1; number <= last && !byImage.isEmpty(); number++) {
      byte[] payload = catalog.record(number);
      switch (payload == null ? null : VersionRecordCodec.decode(payload).change()) {
        case CatalogChange.VersionAdded added -> note(added.id());
        case CatalogChange.VersionRemoved removed -> note(removed.id());
        case CatalogChange.VersionUndeleted undeleted -> note(undeleted.id());
        case CatalogChange.StatusChanged status -> note(status.statuses());
        case CatalogChange.DefaultSet set -> {
          changed.computeIfAbsent(set.imageId(), _ -> new HashSet<>());
          note(set.statuses());
        }
        case null -> forget();
        default -> {}
      }
    }
    changed.keySet().retainAll(byImage.keySet());
    position = last;
    losses = lost;
  }

  private void note(List<VersionStatus.Entry> statuses) {
    statuses.forEach(each -> note(each.id()));
  }

  private void note(VersionId id) {
    changed.computeIfAbsent(id.imageId(), _ -> new HashSet<>()).add(id.number());
  }

  private void forget() {
    byImage.clear();
    changed.clear();
  }
}
