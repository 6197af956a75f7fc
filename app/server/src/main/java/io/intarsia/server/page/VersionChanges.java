package io.intarsia.server.page;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a version has changed.
 *
 * @param since the version that it is compared with
 * @param packages such as {@code 38 packages upgraded, 2 added}; empty if none has changed
 */
public record VersionChanges(ImageReference since, ImageReference version, String packages) {
  private static final int WAIT_MILLIS = 1000;

  /** Reading two package lists for each row is too slow to repeat for each view. */
  private static final RecentlyUsed<Pair, String> KNOWN = new RecentlyUsed<>(100_000);

  private record Pair(Path store, String id, ImageReference since, ImageReference version) {}

  public PageUrl address() {
    PageUrl files =
        PageUrl.of(
            "compare",
            since.name(),
            String.valueOf(since.version()),
            version.name(),
            String.valueOf(version.version()));
    return packages.isEmpty() ? files : files.path("packages");
  }

  /**
   * The changes of the versions on a page, by number. Those that take long appear when it reloads.
   *
   * @param all the image's versions, oldest first
   */
  static Map<Integer, VersionChanges> of(
      Visit visit, List<VersionSummary> all, List<VersionSummary> shown) throws IOException {
    LocalServices library = visit.library();
    Map<Integer, Pair> pairs = new HashMap<>();
    for (VersionSummary version : shown) {
      ImageReference since = predecessor(version, all);
      if (since != null && !BackupDescription.isBackup(version.message())) {
        pairs.put(
            version.version(),
            new Pair(library.directory(), version.id(), since, version.reference()));
      }
    }
    List<Pair> unknown = pairs.values().stream().filter(pair -> KNOWN.known(pair) == null).toList();
    if (!unknown.isEmpty()) {
      try {
        BackgroundTasks.await(
            visit,
            Boolean.class,
            List.of(VersionChanges.class, all.getFirst().image()),
            WAIT_MILLIS,
            () -> compare(library, unknown));
      } catch (RefusedException e) {
        DebugLog.ignored("cannot compare the packages of versions now", e);
      }
    }
    Map<Integer, VersionChanges> changes = new HashMap<>();
    pairs.forEach((number, pair) -> {
      String packages = KNOWN.known(pair);
      if (packages != null) {
        changes.put(number, new VersionChanges(pair.since, pair.version, packages));
      }
    });
    return changes;
  }

  /** The release that the version replaced or was meant to replace, or else its base. */
  private static @Nullable ImageReference predecessor(
      VersionSummary version, List<VersionSummary> all) {
    return all.reversed().stream()
        .dropWhile(each -> each.version() != version.version())
        .skip(1)
        .filter(each -> each.status().state() == ReleaseState.RELEASED)
        .findFirst()
        .map(VersionSummary::reference)
        .orElseGet(() -> base(version));
  }

  private static @Nullable ImageReference base(VersionSummary version) {
    String base = version.derivedFrom();
    int at = base == null ? -1 : base.indexOf('@');
    return base == null || base.startsWith(version.image() + "@")
        ? null
        : new ImageReference(base.substring(0, at), Integer.parseInt(base.substring(at + 1)));
  }

  private static boolean compare(LocalServices library, List<Pair> pairs) {
    for (Pair pair : pairs) {
      try {
        InstalledSoftware before = library.inspection().softwareWithoutSearch(pair.since);
        InstalledSoftware after = library.inspection().softwareWithoutSearch(pair.version);
        KNOWN.put(
            pair, text(PackageComparison.of(comparable(before, after), comparable(after, before))));
      } catch (IOException e) {
        KNOWN.put(pair, ""); // the comparison's page has the cause
      }
    }
    return true;
  }

  /** If either list is incomplete, only the package managers that both have can be compared. */
  private static List<InstalledPackage> comparable(InstalledSoftware one, InstalledSoftware other) {
    if (one.notes().isEmpty() && other.notes().isEmpty()) {
      return one.packages();
    }
    List<String> managers =
        other.packages().stream().map(InstalledPackage::manager).distinct().toList();
    return one.packages().stream().filter(each -> managers.contains(each.manager())).toList();
  }

  private static String text(PackageComparison changes) {
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, List<?>> kind :
        List.<Map.Entry<String, List<?>>>of(
            Map.entry("upgraded", changes.upgraded()),
            Map.entry("downgraded", changes.downgraded()),
            Map.entry("added", changes.added()),
            Map.entry("removed", changes.removed()))) {
      int count = kind.getValue().size();
      if (count > 0) {
        String unit = !parts.isEmpty() ? " " : count == 1 ? " package " : " packages ";
        parts.add(Shown.count(count) + unit + kind.getKey());
      }
    }
    return String.join(", ", parts);
  }
}
