package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.VersionTree;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Extracts a file or a tree and its metadata into a host directory. The target of the path keeps
 * its name; for the root, its entries are extracted directly.
 *
 * <p>The directory is created if missing; nothing outside it is written.
 */
public record ExtractFiles(
    Workspace workspace, PathReference path, Path directory, Progress progress) {
  /**
   * Extracts, once.
   *
   * @return what could not be kept or written, damaged files among it; all else was written
   * @throws LibraryException when the path is not there, or something in the directory has the name
   *     already; then nothing was written
   * @throws DamagedVersionException when what leads to the path is damaged; nothing was written
   */
  public ExtractResult run() throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, path.image());
    try {
      VersionTree tree = new VersionTree(workspace, found);
      MountedPath start = tree.require(path, false);
      boolean isFile = start.entry().type() == FileType.FILE;
      progress.begin("extracting", isFile ? start.entry().size() : -1);
      ExtractResult result =
          new Extraction(directory, progress)
              .run(new StoredOrigin(workspace.store().reader(), start));
      progress.end();
      return result;
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      throw new DamagedVersionException(found.name(), e);
    }
  }
}
