package io.intarsia.library.scan;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entries of one scanner for one image. */
record ScanHistory(Catalog catalog, Image image, int scanner, List<ScanEntry> entries) {
  static final int ADVISORIES = ScanOutcome.mark("");

  private static final int MAX_CANDIDATES = 3;

  static ScanHistory of(Catalog catalog, Image image, int scanner, List<ScanEntry> all) {
    return new ScanHistory(
        catalog,
        image,
        scanner,
        all.stream()
            .filter(each -> each.scanner() == scanner && each.version().imageId() == image.id())
            .toList());
  }

  /**
   * The entry of the default version. If it has none, as after a rollback, the counts in its status
   * stand in. Until it has been scanned completely, the findings of the previous release apply.
   */
  @Nullable ScanEntry inEffect() throws IOException {
    Long number = image.defaultVersion();
    if (number == null) {
      return null;
    }
    VersionId current = new VersionId(image.id(), number);
    ScanEntry own = find(current);
    VersionStatus.Scan scan = scanner == ADVISORIES ? catalog.status(current).scan() : null;
    if (own != null) {
      // An incomplete scan cannot show that what an earlier one has counted is gone.
      return own.count() == 0 && scan != null && !scan.isComplete() && scan.fixable().total() > 0
          ? own.withCount(scan.findings())
          : own;
    }
    ScanEntry previous = scan != null && scan.isComplete() ? null : previousRelease();
    if (scan == null || scan.findings() == 0 || (previous != null && previous.count() > 0)) {
      return previous;
    }
    Instant time = scan.by() == null ? image.created() : scan.by().at();
    return new ScanEntry(
        current, scanner, "", time, time, false, scan.findings(), List.of(), new int[0]);
  }

  /** The entry with which a new scan of a version is compared. */
  @Nullable ScanEntry before(VersionId version) throws IOException {
    ScanEntry own = find(version);
    ScanEntry current =
        find(new VersionId(image.id(), Objects.requireNonNull(image.defaultVersion())));
    return own != null ? own : current != null ? current : previousRelease();
  }

  private @Nullable ScanEntry find(VersionId version) {
    return entries.stream().filter(each -> each.version().equals(version)).findAny().orElse(null);
  }

  private @Nullable ScanEntry previousRelease() throws IOException {
    for (ScanEntry each : newestFirst(entries)) {
      if (catalog.status(each.version()).state() == ReleaseState.RELEASED) {
        return each;
      }
    }
    return null;
  }

  /**
   * The entries after a scan: those of the default version, of the newest candidates, and of the
   * newest other release.
   */
  List<ScanEntry> with(ScanEntry added) throws IOException {
    List<ScanEntry> all = new ArrayList<>(entries);
    all.removeIf(each -> each.version().equals(added.version()));
    all.add(added);
    List<ScanEntry> kept = new ArrayList<>();
    int candidates = 0;
    int releases = 0;
    for (ScanEntry each : newestFirst(all)) {
      if (Objects.equals(image.defaultVersion(), each.version().number())
          || (catalog.status(each.version()).state().wasNeverReleased()
              ? candidates++ < MAX_CANDIDATES
              : releases++ == 0)) {
        kept.add(each);
      }
    }
    return kept;
  }

  private static List<ScanEntry> newestFirst(List<ScanEntry> entries) {
    return entries.stream()
        .sorted(Comparator.comparingLong(each -> -each.version().number()))
        .toList();
  }
}
