package io.intarsia.library.extract;

import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.Workspace;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Writes files and trees of stored versions as one tar archive. */
public final class ExtractTar {
  private static final int BUFFER_BYTES = 1 << 17;

  private final Workspace workspace;
  private final Notes notes = new Notes();

  public ExtractTar(Workspace workspace) {
    this.workspace = workspace;
  }

  /**
   * Runs the extraction.
   *
   * @return what could not be kept or written, including damaged files
   * @throws LibraryException when a path does not exist
   * @throws DamagedVersionException when the archive had to end at damaged data
   */
  public ExtractResult run(List<PathReference> paths, OutputStream target, Progress progress)
      throws IOException {
    OutputStream out = new BufferedOutputStream(target, BUFFER_BYTES);
    progress.begin("extracting", -1);
    for (PathReference path : paths) {
      StoredOrigin.read(workspace, path, origin -> write(origin, out, progress));
    }
    out.write(new byte[TarHeader.END_BYTES]);
    out.flush();
    progress.end();
    return notes.result();
  }

  private void write(StoredOrigin origin, OutputStream out, Progress progress) throws IOException {
    origin.mountNotes().forEach(note -> note.addTo(notes));
    TarExtraction tar = new TarExtraction(origin.reader(), notes);
    try (PlannedContents contents =
        new PlannedContents(origin.reader(), entries -> tar.list(origin.place(), entries))) {
      tar.write(origin.place(), new TarOutput(contents, out, progress));
    }
  }
}
