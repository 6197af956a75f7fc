package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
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
  /** Starts replacing single files of the tree whose root is a host directory. */
  public static TreePatch patch(ChunkReader reader, Path directory, Progress progress)
      throws IOException {
    return new TreePatch(reader, directory, progress);
  }

  /**
   * Runs the extraction.
   *
   * @return what could not be kept or written, including damaged files; all else was written
   * @throws LibraryException when the path does not exist, or something in the directory has the
   *     name already; then nothing was written
   * @throws DamagedVersionException when what leads to the path is damaged; nothing was written
   */
  public ExtractResult run() throws IOException {
    Extraction extraction = new Extraction(directory, progress);
    StoredOrigin.read(
        workspace,
        path,
        origin -> {
          progress.begin(
              "extracting", origin.start().type() == FileType.FILE ? origin.start().size() : -1);
          extraction.run(origin);
          progress.end();
        });
    return extraction.result();
  }
}
