package io.intarsia.store.gc;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackFrame;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Map;

/** Estimates which bases of a frame are needed by live chunks. */
final class WantedBases {
  /** Tables of contents that are kept. */
  private static final int MAX_TABLES = 4;

  private final Marks marks;
  private final BlobStore blobs;
  private final RecentlyUsed<PackId, Map<FrameId, PackFrame>> tables =
      new RecentlyUsed<>(MAX_TABLES);

  WantedBases(Marks marks, BlobStore blobs) {
    this.marks = marks;
    this.blobs = blobs;
  }

  /** Whether a live chunk needs each base of a frame; true for all where that is unknown. */
  boolean[] of(FrameId id, int bases) throws IOException {
    boolean[] wanted = new boolean[bases];
    PackFrame frame = tables.get(id.pack(), () -> table(id.pack())).get(id);
    if (frame == null) {
      Arrays.fill(wanted, true);
      return wanted;
    }
    for (int chunk = 0; chunk < frame.chunkCount(); chunk++) {
      if (marks.isMarked(frame.fingerprint(chunk), id.pack())) {
        wanted[BasePairs.base(chunk, frame.chunkCount(), bases)] = true;
      }
    }
    return wanted;
  }

  /** The frames of a pack by their locations; empty if its table of contents cannot be read. */
  private Map<FrameId, PackFrame> table(PackId id) throws IOException {
    try {
      return PackFile.read(blobs, id).locateFrames();
    } catch (DamagedException | EOFException | NoSuchFileException e) {
      return Map.of();
    }
  }
}
