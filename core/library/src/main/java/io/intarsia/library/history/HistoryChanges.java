package io.intarsia.library.history;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Changes names and defaults, and removes versions. Each change is one record; data is left to gc.
 */
public final class HistoryChanges {
  private final Workspace workspace;
  private final ImageRights rights;

  public HistoryChanges(Workspace workspace) {
    this.workspace = workspace;
    this.rights = workspace.rights();
  }

  public void setDefault(String name, int version) throws IOException {
    commit(catalog -> {
      VersionFinder.Found found =
          VersionFinder.version(workspace, catalog, new ImageReference(name, version));
      rights.require(AccessRight.WRITE, found.image());
      return new CatalogChange.DefaultSet(found.image().id(), (long) version);
    });
  }

  /** Makes the newest version the default again. */
  public void unsetDefault(String name) throws IOException {
    commit(catalog ->
        new CatalogChange.DefaultSet(toChange(catalog, name, AccessRight.WRITE).id(), null));
  }

  public void rename(String oldName, String newName) throws IOException {
    ImageReference.checkName(newName);
    commit(catalog -> {
      Image image = toChange(catalog, oldName, AccessRight.ADMIN);
      if (newName.equals(oldName)) {
        throw new LibraryException("the image is already named '" + newName + "'");
      }
      if (catalog.image(newName) != null) {
        throw ImageRights.nameTaken(newName);
      }
      return new CatalogChange.ImageRenamed(image.id(), newName);
    });
  }

  /** Removes one version; a bare name is refused unless the image has only one. */
  public RemoveResult remove(ImageReference reference, boolean dryRun) throws IOException {
    Catalog catalog = workspace.soundCatalog();
    VersionFinder.Found found = VersionFinder.onlyVersion(workspace, catalog, reference);
    String name = found.image().name();
    if (!reference.hasVersion()
        && reference.name().equals(name)
        && found.image().versionCount() > 1) {
      throw new LibraryException(
          "'"
              + name
              + "' has several versions: specify one as NAME@VERSION, or use --keep-last N or --all");
    }
    rights.requireRemoval(found.image());
    int number = found.number();
    if (!dryRun) {
      removeOne(new ImageReference(name, number));
    }
    return new RemoveResult(name, List.of(number), dryRun);
  }

  /** Removes all but the newest versions, and never a default version that was set. */
  public RemoveResult removeAllButLast(String name, int keep, boolean dryRun) throws IOException {
    if (keep < 1) {
      throw new LibraryException(
          "--keep-last must be at least 1; to remove every version, use --all instead");
    }
    return removeAllBut(name, new Retention(keep, 0, 0, 0), dryRun);
  }

  /**
   * Applies a retention policy. An explicit default version is removed only if all versions are.
   */
  public RemoveResult removeAllBut(String name, Retention stay, boolean dryRun) throws IOException {
    Catalog catalog = workspace.soundCatalog();
    Image image = VersionFinder.image(rights, catalog, name);
    rights.requireRemoval(image);
    List<Version> versions = catalog.versions(image.id(), false);
    Set<Integer> kept = stay.kept(versions.stream().map(Version::created).toList());
    List<Integer> removed = new ArrayList<>();
    for (int i = 0; i < versions.size(); i++) {
      long number = versions.get(i).id().number();
      boolean isDefault = Objects.equals(number, image.defaultVersion());
      if (!kept.contains(i) && (!isDefault || stay.equals(Retention.NOTHING))) {
        removed.add((int) number);
      }
    }
    if (!dryRun) {
      for (int number : removed) {
        removeOne(new ImageReference(name, number));
      }
    }
    return new RemoveResult(name, removed, dryRun);
  }

  private void removeOne(ImageReference reference) throws IOException {
    commit(catalog -> {
      VersionFinder.Found found = VersionFinder.version(workspace, catalog, reference);
      rights.requireRemoval(found.image());
      return new CatalogChange.VersionRemoved(found.version().id(), workspace.now());
    });
  }

  /** An image whose name or default version is going to change. */
  Image toChange(Catalog catalog, String name, AccessRight needed) throws IOException {
    Image image = VersionFinder.image(rights, catalog, name);
    rights.require(needed, image);
    return image;
  }

  @FunctionalInterface
  interface Change {
    CatalogChange make(Catalog catalog) throws IOException;
  }

  private void commit(Change change) throws IOException {
    commit(workspace, change);
  }

  /**
   * Commits a change. Removals free space on a full disk, so they may use the reserve, as may
   * prerequisites such as unlocking.
   */
  static void commit(Workspace workspace, Change change) throws IOException {
    commitRecord(workspace, catalog -> VersionRecord.of(change.make(catalog)));
  }

  static void commitRecord(Workspace workspace, Workspace.RecordMaker maker) throws IOException {
    try {
      workspace.commit(null, maker);
    } catch (StoreFullException e) {
      if (!workspace.store().releaseReserve()) {
        throw e;
      }
      workspace.commit(null, maker);
    }
  }
}
