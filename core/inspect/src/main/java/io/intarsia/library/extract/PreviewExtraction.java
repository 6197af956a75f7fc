package io.intarsia.library.extract;

import io.intarsia.bytes.RangeList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks trees as {@link ExtractTar} does, but reads only their metadata. */
public final class PreviewExtraction implements TarExtraction.Target {
  private final Notes mounts = new Notes();
  private final Notes files = new Notes();
  private final Progress progress;
  private long archiveBytes = TarHeader.END_BYTES;
  private @Nullable String refusal;

  private PreviewExtraction(Progress progress) {
    this.progress = progress;
  }

  public static ExtractPreview run(
      Workspace workspace, List<PathReference> paths, Progress progress) throws IOException {
    PreviewExtraction preview = new PreviewExtraction(progress);
    progress.begin("listing files", -1);
    for (PathReference path : paths) {
      StoredOrigin.read(workspace, path, preview::add);
    }
    progress.end();
    return preview.result();
  }

  private void add(StoredOrigin origin) throws IOException {
    origin.mountNotes().forEach(note -> note.addTo(mounts));
    if (MountNote.isEmptyMountPoint(origin.reader()::readObject, origin.place())) {
      refusal = "the archive would be empty: " + origin.place().problem();
    }
    new TarExtraction(origin.reader(), files).write(origin.place(), this);
  }

  private ExtractPreview result() {
    List<String> warnings = new ArrayList<>();
    mounts.result().notKept().forEach(mount -> warnings.add(mount.toString()));
    warnings.addAll(files.omissions());
    List<byte[]> damaged = files.result().damaged();
    if (!damaged.isEmpty()) {
      refusal =
          new ExtractResult.NotKept("damaged in the store", damaged.size(), damaged.getFirst())
              + "; copy the other files with 'intarsia extract'";
    }
    return new ExtractPreview(archiveBytes, warnings, refusal);
  }

  @Override
  public void header(byte[] header) {
    count(header.length);
  }

  @Override
  public boolean file(byte[] header, DirectoryEntry entry, RangeList data) {
    count(header.length + data.bytes() + TarHeader.padding(data.bytes()));
    return true;
  }

  private void count(long bytes) {
    archiveBytes += bytes;
    progress.advance(bytes);
  }
}
