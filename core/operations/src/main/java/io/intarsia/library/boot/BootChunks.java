package io.intarsia.library.boot;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.Version;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.view.ImageView;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the chunks that versions read while booting. */
public final class BootChunks {
  /** 16 GiB of data with chunks of the usual size, and about 30 MB of memory. */
  private static final int MAX_CHUNKS = 1 << 18;

  private BootChunks() {}

  /** The distinct chunks in read order, version by version, ignoring those without a trace. */
  public static List<Fingerprint> of(Workspace workspace, List<Version> versions)
      throws IOException {
    IoFunction<Version, BootTrace> traces = BootTraces.finder(workspace, workspace.intactCatalog());
    Set<Fingerprint> chunks = new LinkedHashSet<>();
    for (Version version : versions) {
      BootTrace trace = traces.apply(version);
      if (!trace.runs().isEmpty()) {
        add(chunks, workspace.store().reader(), version, trace);
      }
    }
    return List.copyOf(chunks);
  }

  private static void add(
      Set<Fingerprint> chunks, ChunkReader reader, Version version, BootTrace trace)
      throws IOException {
    Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
    StoredDisk disk = StoredImage.of(reader::readObject, manifest).disk("the version", 0);
    try (ImageView view = disk.open("disk", reader)) {
      visit(
          view,
          trace,
          (_, chunk, _, _) -> {
            if (chunks.size() < MAX_CHUNKS) {
              chunks.add(chunk);
            }
          });
    }
  }

  static void visit(ImageView disk, BootTrace trace, BlockMap.ChunkVisitor visitor)
      throws IOException {
    for (BootTrace.Run run : trace.runs()) {
      disk.visit(run.offset(), Math.min(run.offset() + run.length(), disk.size()), visitor);
    }
  }
}
