package io.intarsia.library.history;

import io.intarsia.bytes.text.NameList;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.List;

/**
 * Transfers a user's images and permissions to another user name, for example when the name is
 * reassigned. Each change is one record, so an interrupted run resumes when it is repeated.
 */
public record UserRename(String from, String to) {

  /** Throws {@link LibraryException} if the user has live images, whose owner cannot change. */
  public void run(Workspace workspace) throws IOException {
    Catalog catalog = workspace.intactCatalog();
    List<String> live =
        catalog.liveImages().stream()
            .filter(image -> image.owner().equals(from))
            .map(LiveEntry::name)
            .toList();
    if (!live.isEmpty()) {
      throw new LibraryException(
          "a removed user named '"
              + from
              + "' still owns live images: "
              + NameList.of(live, ", ").inMessage("see 'intarsia live'")
              + "; discard them first (after committing any changes that you need), or add --take-over to keep them"
              + " under this name");
    }
    for (Image image : catalog.images()) {
      if (image.owner().equals(from)) {
        commit(workspace, new CatalogChange.OwnerChanged(image.id(), to));
      }
      AccessRight right = image.details().access().get(from);
      if (right != null) {
        List<AccessGrant> grants = List.of(new AccessGrant(from, null), new AccessGrant(to, right));
        commit(workspace, new CatalogChange.AccessChanged(image.id(), grants));
      }
    }
  }

  private static void commit(Workspace workspace, CatalogChange change) throws IOException {
    HistoryChanges.commit(workspace, _ -> change);
  }
}
