package io.intarsia.library.workspace;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.release.UnreleasedIndex;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All images and versions, including removed ones, before any permission check. For reports only:
 * code that changes the store must read the catalog itself.
 *
 * @param images by id, in the order of their names
 * @param versions in the order in which they were added
 */
public record CatalogSnapshot(
    long lastRecord,
    Map<Long, Image> images,
    List<Version> versions,
    Map<Long, List<Version>> byImage) {

  public List<Version> versions(long imageId) {
    return byImage.getOrDefault(imageId, List.of());
  }

  public boolean isPresent(VersionId id) {
    return versions(id.imageId()).reversed().stream()
        .anyMatch(v -> v.present() && v.id().equals(id));
  }

  /** A value that changes when a record is written, or when a repair restores one. */
  static Object stamp(Catalog catalog) throws CatalogException {
    return List.of(catalog.lastRecord(), catalog.unacceptedLosses());
  }

  /** Shared by all users of a library. */
  static final class Cache {
    final RecentlyUsed<Long, VersionRecord> records =
        new RecentlyUsed<>(30_000, each -> 1L + each.notes().size() + each.dropped().size());
    final UnreleasedIndex unreleased = new UnreleasedIndex();
    final ReportCache reports = new ReportCache();
    private SoftReference<CatalogSnapshot> latest = new SoftReference<>(null);
    private Object latestStamp = "";

    synchronized CatalogSnapshot of(Catalog catalog) throws CatalogException {
      Object stamp = stamp(catalog);
      long lastRecord = catalog.lastRecord();
      CatalogSnapshot snapshot = latest.get();
      if (snapshot == null || !stamp.equals(latestStamp)) {
        Map<Long, Image> images = new LinkedHashMap<>();
        catalog.images().forEach(image -> images.put(image.id(), image));
        List<Version> versions = new ArrayList<>();
        catalog.eachVersion(versions::add);
        var byImage = versions.stream().collect(Collectors.groupingBy(each -> each.id().imageId()));
        snapshot = new CatalogSnapshot(lastRecord, images, versions, byImage);
        latest = new SoftReference<>(snapshot);
        latestStamp = stamp;
      }
      return snapshot;
    }
  }
}
