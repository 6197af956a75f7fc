package io.intarsia.library.inspection;

import io.intarsia.catalog.Image;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.compare.CompareVersions;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.extract.PreviewExtraction;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Inspects a store that this process accesses directly. */
public record StoredInspection(Workspaces workspaces) implements Inspection {
  @Override
  public List<VersionSummary> allVersions(boolean defaultOnly) throws IOException {
    return workspaces.call(
        workspace -> VersionLists.read(workspace, lists -> lists.allVersions(defaultOnly)));
  }

  @Override
  public List<String> imagesWithNote(String prefix) throws IOException {
    return workspaces.call(workspace -> VersionLists.imagesWithNote(workspace, prefix));
  }

  @Override
  public InstalledSoftware softwareWithoutSearch(ImageReference version) throws IOException {
    return workspaces.call(workspace ->
        new VersionSoftware(workspace).quickly(VersionFinder.version(workspace, version)));
  }

  @Override
  public List<CloudVersion> cloudVersions(String name) throws IOException {
    Principal user = workspaces.permissions().principal();
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          Image image = VersionFinder.image(workspace.permissions(), catalog, name);
          CloudCatalog cloud = workspace.cloud(catalog);
          List<CloudVersion> readable = new ArrayList<>();
          for (CloudVersion each : CloudVersion.all(cloud, image)) {
            if (user.administrator()
                || user.name().equals(image.owner())
                || cloud.allowsReading(user.name(), user.groups(), image, each.version())) {
              readable.add(each);
            }
          }
          return readable;
        }));
  }

  @Override
  public ExtractPreview previewExtraction(List<PathReference> paths, Progress progress)
      throws IOException {
    return workspaces.call(workspace -> PreviewExtraction.run(workspace, paths, progress));
  }

  @Override
  public void differences(
      ImageReference a,
      ImageReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException {
    workspaces.run(workspace -> CompareVersions.compare(workspace, a, b).visit(groups, visitor));
  }

  @Override
  public void differencesBelow(
      PathReference a,
      PathReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException {
    workspaces.run(workspace -> CompareVersions.compare(workspace, a, b).visit(groups, visitor));
  }

  @Override
  public @Nullable UnbootableVersion unbootable(ImageReference version) throws IOException {
    return workspaces
        .call(workspace -> Optional.ofNullable(new UnbootableSearch(workspace).examine(version)))
        .orElse(null);
  }
}
