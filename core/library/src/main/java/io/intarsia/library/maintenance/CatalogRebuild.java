package io.intarsia.library.maintenance;

import io.intarsia.library.workspace.Workspace;
import java.io.IOException;

/** Makes the catalog anew from the records, under the commit lock. */
public final class CatalogRebuild {
  private final Workspace workspace;

  public CatalogRebuild(Workspace workspace) {
    this.workspace = workspace;
  }

  /**
   * Rebuilds. Other processes may have the catalog open.
   *
   * @throws io.intarsia.store.error.DamagedException if a record is missing that the catalog has
   *     applied: then the catalog is the only one that still knows it
   */
  public void run() throws IOException {
    workspace.closeCatalog();
    workspace
        .store()
        .commit(
            null,
            records -> {
              workspace.rebuildCatalog(records);
              return records.last();
            });
  }
}
