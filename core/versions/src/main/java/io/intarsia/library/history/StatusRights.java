package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;

/** Who may change the results and the state of a version, by a report or by a transfer. */
public final class StatusRights {
  private StatusRights() {}

  /**
   * Releases are decided on a status. A token that may only add versions therefore speaks only for
   * those that it may have added itself, and not for one that {@code patch} has made.
   */
  public static boolean mayChange(
      Workspace workspace, Catalog catalog, Image image, Version version) throws IOException {
    ImagePermissions permissions = workspace.permissions();
    if (permissions.mayRelease(image)) {
      return true;
    }
    RecordAuthor author = catalog.author(version.recordNumber());
    return author != null
        && author.name().equals(permissions.principal().name())
        && catalog.status(version.id()).patchStep() == null
        && new RecordedTrust(workspace, catalog).of(version.id()).isUntrustedByAll();
  }
}
