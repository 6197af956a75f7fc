package io.intarsia.library.directory;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.maintenance.CollectGarbage;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** Lists the images that are hidden from all other users, and frees their removed versions. */
public record ServiceImages(Workspaces workspaces) {
  /** Whether other hosts keep images of their own in this store. */
  public boolean isShared() {
    return workspaces.location().host() != null;
  }

  /** The names with this prefix of the images that have versions, oldest first. */
  public List<String> names(String prefix) throws IOException {
    return read(catalog ->
        catalog.images().stream()
            .filter(image -> image.versionCount() > 0 && image.name().startsWith(prefix))
            .sorted(Comparator.comparingLong(Image::id))
            .map(Image::name)
            .toList());
  }

  /** The versions that are not removed, oldest first. */
  public List<Version> versions(String name) throws IOException {
    return read(catalog -> {
      Image image = catalog.image(name);
      return image == null ? List.of() : catalog.versions(image.id(), false);
    });
  }

  /** The number that the image's next version will get. */
  public int nextVersion(String name) throws IOException {
    return read(catalog -> {
      Image image = catalog.image(name);
      return image == null ? 1 : (int) catalog.nextVersionNumber(image.id());
    });
  }

  private <T> T read(Workspace.CatalogReading<T> reading) throws IOException {
    return workspaces.call(workspace -> workspace.read(reading));
  }

  /** Runs a gc that keeps the removed versions of all other images. */
  public GcResult gc(Progress progress) throws IOException {
    return workspaces.callAlone(
        workspace -> new CollectGarbage(workspace, progress).runKeepingRemoved());
  }
}
