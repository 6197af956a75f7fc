package io.intarsia.library.maintenance;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreStats;
import io.intarsia.store.cache.CacheDirectory;
import java.io.IOException;
import java.util.List;

public final class CountStats {
  private CountStats() {}

  public static LibraryStats of(Workspace workspace, DirectoryUsage directory) throws IOException {
    CatalogSnapshot snapshot = workspace.snapshot();
    List<Image> images =
        snapshot.images().values().stream()
            .filter(
                image -> image.versionCount() > 0 && !ImagePermissions.isServiceImage(image.name()))
            .toList();
    List<VersionSizes> sizes =
        images.stream()
            .flatMap(image -> snapshot.versions(image.id()).stream())
            .filter(Version::present)
            .map(Version::sizes)
            .toList();
    StoreStats stats = workspace.store().stats();
    CacheDirectory cache = new CacheDirectory(workspace.directory());
    return new LibraryStats(
        images.size(),
        sizes.size(),
        sizes.stream()
            .mapToLong(VersionSizes::virtualBytes)
            .reduce(directory.sizeBytes(), CountStats::saturatedSum),
        sizes.stream()
            .mapToLong(VersionSizes::dataBytes)
            .reduce(directory.deduplicatedBytes(), CountStats::saturatedSum),
        stats.chunks(),
        stats.chunkBytes(),
        stats.storedBytes(),
        stats.indexBytes(),
        cache.countBytes(),
        cache.limitBytes(),
        directory.files(),
        directory.deduplicatedBytes(),
        directory.pendingBytes());
  }

  private static long saturatedSum(long sum, long more) {
    return sum > Long.MAX_VALUE - more ? Long.MAX_VALUE : sum + more;
  }
}
