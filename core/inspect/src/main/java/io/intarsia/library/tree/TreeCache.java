package io.intarsia.library.tree;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cache of recently read tree objects. It is shared by all versions, because identical
 * directories and contents have the same name in the store. Thread-safe.
 */
final class TreeCache {
  /** An entry in memory takes about five times its stored bytes. */
  private static final int GROWTH = 5;

  private static final long DIRECTORY_BYTES = Budget.scaled(32 << 20);
  private static final long LINK_BYTES = Budget.scaled(32 << 20);
  private static final int WINDOWS = 32;

  /** Chunks whose places are kept together; as many as a part of a content has. */
  private static final int WINDOW_CHUNKS = 4096;

  private final RecentlyUsed<Fingerprint, Part> directories =
      new RecentlyUsed<>(DIRECTORY_BYTES, Part::bytes);
  private final RecentlyUsed<List<Fingerprint>, LinkedPaths> links =
      new RecentlyUsed<>(LINK_BYTES, LinkedPaths::bytes);
  private final RecentlyUsed<WindowKey, Window> windows = new RecentlyUsed<>(WINDOWS);

  /** A directory, or a part of one that is large. */
  sealed interface Part {
    long bytes();
  }

  /** Entries in ascending order of their names' bytes. */
  record Entries(List<DirectoryEntry> list, long bytes) implements Part {}

  /** The parts of a large directory, with their lazily loaded first names. */
  record Split(List<Fingerprint> parts, byte[] @Nullable [] first) implements Part {
    @Override
    public long bytes() {
      return 200L * parts.size();
    }
  }

  private record WindowKey(Fingerprint content, long start) {}

  /** The chunks of a content from offset {@code start}; null for holes. */
  record Window(long start, int chunkSize, @Nullable Fingerprint[] chunks) {}

  Part directory(ObjectSource objects, Fingerprint directory) throws IOException {
    return directories.get(
        directory,
        () -> {
          StoredObject object = objects.get(directory);
          List<Fingerprint> parts = DirectoryObject.parts(object);
          if (parts != null) {
            return new Split(parts, new byte[parts.size()][]);
          }
          return new Entries(DirectoryObject.entries(object), (long) GROWTH * object.body().length);
        });
  }

  LinkedPaths links(ObjectSource objects, List<Fingerprint> table) throws IOException {
    return table.isEmpty()
        ? LinkedPaths.NONE
        : links.get(table, () -> LinkedPaths.read(objects, table));
  }

  /** The chunks around an offset of a content. */
  Window window(ObjectSource objects, Fingerprint content, int chunkSize, long offset)
      throws IOException {
    long length = (long) WINDOW_CHUNKS * chunkSize;
    long start = offset - offset % length;
    return windows.get(
        new WindowKey(content, start),
        () -> {
          ContentList list = ContentList.open(objects, content);
          long end = Math.min(list.size(), start + length);
          @Nullable Fingerprint[] chunks =
              new @Nullable Fingerprint[(int) Math.ceilDiv(end - start, (long) chunkSize)];
          list.visitPieces(
              start, end, (at, chunk, _, _) -> chunks[(int) ((at - start) / chunkSize)] = chunk);
          return new Window(start, chunkSize, chunks);
        });
  }
}
