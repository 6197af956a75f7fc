package io.intarsia.library.search;

import io.intarsia.catalog.Image;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The versions that a search covers, limited to those that the user may read. */
public final class SearchedVersions {
  private SearchedVersions() {}

  /** The default or all versions, of one image or of all if {@code only} is null. */
  public static List<VersionFinder.Found> of(
      Workspace workspace, @Nullable String only, boolean allVersions) throws IOException {
    if (only == null) {
      return VersionFinder.cachedReadable(workspace, !allVersions);
    }
    return workspace.read(catalog -> {
      ReadableVersions readable = workspace.readable(catalog);
      Image image = VersionFinder.view(readable, only);
      return readable.of(image, false).stream()
          .filter(each -> allVersions || Objects.equals(image.defaultVersion(), each.id().number()))
          .map(each -> new VersionFinder.Found(image, each))
          .toList();
    });
  }
}
