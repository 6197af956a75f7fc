package io.intarsia.library.similarity;

import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.IndexedVersion;
import io.intarsia.library.index.Listing;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;

/** Collects the distinct contents of versions, reading each index entry once. */
final class VersionContents {
  private static final int UNREAD = 0;
  private static final int NOTHING = Integer.MIN_VALUE;

  private final FileIndex index;

  /** For each entry: 1 + its content's number for a file, or -1 - its number for a directory. */
  private final ScratchLongs codes = new ScratchLongs();

  private final FingerprintSet numbers = new FingerprintSet();
  private final ScratchLongs sizes = new ScratchLongs();

  VersionContents(FileIndex index) {
    this.index = index;
  }

  long bytes(BitSet contents) {
    return contents.stream().mapToLong(sizes::get).sum();
  }

  /** Adds the contents of a version. */
  void add(Fingerprint manifest, BitSet contents) throws IOException {
    IndexedVersion version = index.version(manifest);
    BitSet seen = new BitSet();
    ArrayDeque<Integer> directories = new ArrayDeque<>();
    if (version != null) {
      version.roots().forEach(root -> directories.push(root.directory()));
    }
    while (!directories.isEmpty()) {
      int directory = directories.pop();
      if (seen.get(directory)) {
        continue;
      }
      seen.set(directory);
      for (Listing entries = index.list(directory); entries.hasNext(); ) {
        int code = code(entries.next());
        if (code > 0) {
          contents.set(code - 1);
        } else if (code != NOTHING) {
          directories.push(-code - 1);
        }
      }
    }
  }

  private int code(int entry) throws IOException {
    if (codes.get(entry) == UNREAD) {
      int child = index.child(entry);
      codes.set(entry, child < 0 ? content(index.entry(entry)) : -child - 1);
    }
    return (int) codes.get(entry);
  }

  private int content(DirectoryEntry entry) {
    ContentId content = entry.content();
    Fingerprint id = content.fingerprint();
    if (entry.type() != FileType.FILE || id == null) {
      return NOTHING;
    }
    int number = numbers.number(id);
    sizes.set(number, entry.size());
    return number + 1;
  }
}
