package io.intarsia.library.live;

import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.history.Undelete;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.LostCommit;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import java.io.IOException;

/** Records a lost commit again, as an automatic one, so that the later writes apply again. */
public record RestoredCommit(Workspace workspace, LostCommit lost) {
  /** The store must have all its data. */
  public void run() throws IOException {
    long bytes =
        StoredImage.of(workspace.objects(), lost.manifest()).disk(lost.name(), 0).manifest().size();
    try (Inserter inserter = workspace.store().inserter()) {
      Undelete.keep(workspace.store().reader(), inserter, lost.manifest());
      inserter.seal();
      workspace.commitAll(
          inserter,
          catalog -> {
            AutomaticRecords records = new AutomaticRecords(workspace, catalog, workspace.now());
            LiveEntry live = lost.outdated(catalog);
            if (live != null) { // or else its node has committed again
              records.add(live, bytes, lost.firstLayer(), lost.manifest(), lost.cut());
            }
            return records.finish();
          });
    }
  }
}
