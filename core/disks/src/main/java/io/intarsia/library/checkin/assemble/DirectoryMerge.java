package io.intarsia.library.checkin.assemble;

import io.intarsia.library.checkin.plan.ChangedDirectory;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryWriter;
import io.intarsia.library.manifest.ObjectSink;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a directory from its listed entries and those that it keeps. Stored parts without changes
 * are reused unread. The result is the same as if all entries had been listed.
 */
final class DirectoryMerge {
  private final DirectoryWriter writer;
  private final @Nullable ChangedDirectory previous;

  /** The unchanged entries of the last part read that are still to be written. */
  private final ArrayDeque<DirectoryEntry> pending = new ArrayDeque<>();

  private int nextPart;

  DirectoryMerge(ObjectSink sink, @Nullable ChangedDirectory previous) {
    this.writer = new DirectoryWriter(sink);
    this.previous = previous;
  }

  /** Entries must arrive in the order of their names. */
  void add(DirectoryEntry entry) throws IOException {
    if (previous != null) {
      advanceTo(previous, previous.parts().partOf(entry.name()));
      while (!pending.isEmpty()
          && Arrays.compareUnsigned(pending.element().name(), entry.name()) < 0) {
        writer.add(pending.remove());
      }
    }
    writer.add(entry);
  }

  /** See {@link DirectoryWriter#unfinishedBytes}. */
  int unfinishedBytes() {
    return writer.unfinishedBytes();
  }

  Fingerprint finish() throws IOException {
    if (previous != null) {
      advanceTo(previous, previous.parts().count() - 1);
      writePending();
    }
    return writer.finish();
  }

  private void advanceTo(ChangedDirectory directory, int part) throws IOException {
    for (; nextPart <= part; nextPart++) {
      writePending();
      // A change may move a boundary, and then the following part is split differently too.
      if (!directory.touched().get(nextPart) && writer.isBetweenPieces()) {
        writer.addPiece(directory.parts().fingerprint(nextPart));
      } else {
        directory.parts().read(nextPart, pending::add);
        pending.removeIf(entry -> !directory.keeps(entry.name()));
      }
    }
  }

  private void writePending() throws IOException {
    while (!pending.isEmpty()) {
      writer.add(pending.remove());
    }
  }
}
