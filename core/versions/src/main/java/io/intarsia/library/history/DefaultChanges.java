package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.DefaultChange;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A user's choices of the default version. Each is one record. Thread-safe. */
public record DefaultChanges(Workspaces workspaces) {

  /** Says what {@link #set} would do, and fails if the user may not do it. */
  public DefaultChange plan(ImageReference version) throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> plan(catalog, find(workspace, catalog, version))));
  }

  private static DefaultChange plan(Catalog catalog, VersionFinder.Found found) throws IOException {
    return DefaultChange.of(catalog, found.image(), found.version());
  }

  public void set(ImageReference version) throws IOException {
    set(version, null);
  }

  /** Carries out a plan, and fails if anything in it has changed. */
  public void apply(DefaultChange confirmed) throws IOException {
    set(confirmed.version(), confirmed);
  }

  private void set(ImageReference version, @Nullable DefaultChange confirmed) throws IOException {
    workspaces.run(workspace ->
        HistoryChanges.commit(
            workspace,
            catalog -> {
              VersionFinder.Found found = find(workspace, catalog, version);
              DefaultChange change = plan(catalog, found);
              if (confirmed != null && !confirmed.equals(change)) {
                throw new LibraryException(
                    "'" + version.name() + "' has changed in the meantime; try again");
              }
              return change.pins()
                  ? choice(catalog, found.image(), (long) found.number())
                  : withoutPin(found);
            }));
  }

  /** Makes the newest version the default again. */
  public void followNewest(String name) throws IOException {
    workspaces.run(workspace ->
        HistoryChanges.commit(
            workspace,
            catalog -> {
              Image image = VersionFinder.image(workspace.permissions(), catalog, name);
              workspace.permissions().requireRelease(image);
              return choice(catalog, image, null);
            }));
  }

  /**
   * Ends the pin on a released default version. Unlike {@link #followNewest}, it releases nothing:
   * the version stays the default until the next one is added.
   */
  public void unpin(ImageReference version) throws IOException {
    workspaces.run(workspace ->
        HistoryChanges.commit(
            workspace,
            catalog -> {
              VersionFinder.Found found = find(workspace, catalog, version);
              if (!Objects.equals(found.image().defaultVersion(), (long) found.number())
                  || catalog.status(found.version().id()).state() != ReleaseState.RELEASED) {
                throw new LibraryException(
                    version + " is not the current release, so the pin was not ended");
              }
              return withoutPin(found);
            }));
  }

  private static VersionFinder.Found find(
      Workspace workspace, Catalog catalog, ImageReference version) throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, catalog, version);
    workspace.permissions().requireRelease(found.image());
    return found;
  }

  private static CatalogChange withoutPin(VersionFinder.Found found) {
    return ReleaseRules.release(found.image(), found.version().id(), VersionStatus.NONE, false);
  }

  /**
   * A user's choice also releases a version that is already the default: a first candidate, or the
   * one that a removal has fallen back to.
   */
  private static CatalogChange choice(Catalog catalog, Image image, @Nullable Long pin)
      throws IOException {
    VersionId id =
        new VersionId(
            image.id(), pin != null ? pin : Objects.requireNonNull(image.newestVersion()));
    if (catalog.status(id).state() == ReleaseState.RELEASED
        && !catalog.isPinAutomatic(image.id())) {
      return CatalogChange.DefaultSet.of(image.id(), pin);
    }
    var released = new VersionStatus.Entry(id, VersionStatus.of(ReleaseState.RELEASED, ""));
    return new CatalogChange.DefaultSet(image.id(), pin, false, false, List.of(released));
  }
}
