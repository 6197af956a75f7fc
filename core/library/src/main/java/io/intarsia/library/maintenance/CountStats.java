package io.intarsia.library.maintenance;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTotals;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreStats;
import java.io.IOException;
import java.util.List;

public final class CountStats {
  private CountStats() {}

  public static LibraryStats of(Workspace workspace) throws IOException {
    CatalogTotals totals = workspace.read(CountStats::totals);
    StoreStats stats = workspace.store().stats();
    return new LibraryStats(
        totals.images(),
        totals.versions(),
        totals.virtualBytes(),
        totals.dataBytes(),
        stats.chunks(),
        stats.chunkBytes(),
        stats.storedBytes(),
        stats.indexBytes());
  }

  /** Images that are files of a live directory are not counted, as lists leave them out, too. */
  private static CatalogTotals totals(Catalog catalog) throws CatalogException {
    CatalogTotals all = catalog.totals();
    long images = all.images();
    long versions = all.versions();
    long virtualBytes = all.virtualBytes();
    long dataBytes = all.dataBytes();
    for (Image image : catalog.images()) {
      if (ImageRights.isOfService(image.name())) {
        List<Version> own = catalog.versions(image.id(), false);
        images -= own.isEmpty() ? 0 : 1;
        versions -= own.size();
        for (Version version : own) {
          virtualBytes -= version.sizes().virtualBytes();
          dataBytes -= version.sizes().dataBytes();
        }
      }
    }
    return new CatalogTotals(images, versions, virtualBytes, dataBytes);
  }
}
