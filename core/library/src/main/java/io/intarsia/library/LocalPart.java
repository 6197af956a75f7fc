package io.intarsia.library;

import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.cache.CacheDirectory;

/**
 * What the parts of {@link LocalLibrary} share. Each part implements the methods of one subject.
 */
interface LocalPart extends LocalServices {
  Workspaces workspaces();

  DiskSession openDisks();

  CacheDirectory readCache();

  /** The workspaces, for an operation that only administrators may run. */
  default Workspaces asAdministrator() throws NotAllowedException {
    workspaces().permissions().requireAdministrator();
    return workspaces();
  }
}
