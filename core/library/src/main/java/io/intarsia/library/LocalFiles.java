package io.intarsia.library;

import io.intarsia.library.compare.CompareVersions;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.extract.ExtractFiles;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.extract.ExtractTar;
import io.intarsia.library.extract.PlannedContents;
import io.intarsia.library.extract.SentTree;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.patch.PatchVersions;
import io.intarsia.library.patch.PatchVisitor;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.PathGlob;
import io.intarsia.library.similarity.CompareContents;
import io.intarsia.library.similarity.SharedBytes;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoreTrees;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.FileVisitor;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** The part of {@link LocalLibrary} that reads and compares the files in versions. */
interface LocalFiles extends LocalPart {
  @Override
  default OpenTrees openTrees() throws IOException {
    return StoreTrees.open(workspaces(), openDisks()).trees();
  }

  @Override
  default InstalledSoftware software(ImageReference image) throws IOException {
    return workspaces()
        .call(workspace ->
            new VersionSoftware(workspace).of(VersionFinder.version(workspace, image)));
  }

  @Override
  default void ls(PathReference path, boolean recursive, FileVisitor visitor) throws IOException {
    workspaces()
        .run(workspace -> {
          VersionTree tree =
              new VersionTree(workspace, VersionFinder.version(workspace, path.image()));
          new FileLister(tree.reader()::readObject, new ContentDigests(workspace))
              .list(tree.require(path, false), recursive, visitor);
        });
  }

  @Override
  default void cat(PathReference path, OutputStream out) throws IOException {
    workspaces()
        .run(workspace -> {
          VersionTree tree =
              new VersionTree(workspace, VersionFinder.version(workspace, path.image()));
          DirectoryEntry file = tree.requireFile(path);
          PlannedContents.copy(workspace.store().reader(), file, out);
        });
  }

  @Override
  default Comparison compare(ImageReference a, ImageReference b) throws IOException {
    return workspaces().call(workspace -> CompareVersions.compare(workspace, a, b).result());
  }

  @Override
  default Comparison compare(PathReference a, PathReference b) throws IOException {
    return workspaces().call(workspace -> CompareVersions.compare(workspace, a, b).result());
  }

  @Override
  default void patch(ImageReference a, ImageReference b, PatchVisitor visitor) throws IOException {
    workspaces()
        .run(workspace ->
            PatchVersions.visit(
                CompareVersions.compare(workspace, a, b), workspace.store().reader(), visitor));
  }

  @Override
  default void patch(PathReference a, PathReference b, PatchVisitor visitor) throws IOException {
    workspaces()
        .run(workspace ->
            PatchVersions.visit(
                CompareVersions.compare(workspace, a, b), workspace.store().reader(), visitor));
  }

  @Override
  default List<SharedBytes> similarity(List<ImageReference> versions, boolean bySystem)
      throws IOException {
    return workspaces().call(workspace -> new CompareContents(workspace).run(versions, bySystem));
  }

  @Override
  default ExtractResult extract(PathReference path, Path directory, Progress progress)
      throws IOException {
    return workspaces()
        .call(workspace -> new ExtractFiles(workspace, path, directory, progress).run());
  }

  @Override
  default void sendTree(PathReference path, OutputStream out, Progress progress)
      throws IOException {
    workspaces().run(workspace -> SentTree.send(workspace, path, out, progress));
  }

  @Override
  default List<PathReference> expand(PathReference pattern) throws IOException {
    return workspaces()
        .call(workspace -> {
          VersionTree tree =
              new VersionTree(workspace, VersionFinder.version(workspace, pattern.image()));
          return new PathGlob(tree.reader()::readObject, tree).expand(pattern);
        });
  }

  @Override
  default ExtractResult extractTar(List<PathReference> paths, OutputStream out, Progress progress)
      throws IOException {
    return workspaces().call(workspace -> new ExtractTar(workspace).run(paths, out, progress));
  }
}
