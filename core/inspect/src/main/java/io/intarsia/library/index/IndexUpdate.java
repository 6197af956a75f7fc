package io.intarsia.library.index;

import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds versions to an index. Directories that are already indexed are not read. For the others,
 * entries shared with the same directory of a similar version are not written again.
 *
 * <p>Each part of a split directory is indexed as a directory too, so that a change to a large
 * directory requires reading only the changed parts.
 */
final class IndexUpdate {
  private final ObjectSource objects;
  private final FileIndex index;
  private final PartFiles files;

  /** The indexed directories. Each occurs once, so it has the same number here as in the index. */
  private final FingerprintSet known = new FingerprintSet();

  /** The entries of the directories that are in {@link #part}, and so not yet in the index. */
  private final List<int[]> pending = new ArrayList<>();

  private IndexPart.Builder part = new IndexPart.Builder();

  IndexUpdate(ObjectSource objects, FileIndex index, PartFiles files) throws IOException {
    this.objects = objects;
    this.index = index;
    this.files = files;
    for (int i = 0; i < index.directories(); i++) {
      known.add(index.directory(i));
    }
  }

  /** Adds a version, given a similar one that is already indexed, if any. */
  void add(Fingerprint manifest, @Nullable IndexedVersion similar) throws IOException {
    List<IndexedVersion.Root> roots = new ArrayList<>();
    StoredImage image = StoredImage.of(objects, manifest);
    for (StoredFileSystems.Named each : new GuestFileSystems(objects, image).all()) {
      Fingerprint root = each.fileSystem().root().requireDirectory();
      walk(root, root(similar, each.partition()));
      roots.add(new IndexedVersion.Root(each.partition(), known.indexOf(root)));
    }
    part.version(new IndexedVersion(manifest, roots));
    flush();
  }

  private void flush() throws IOException {
    files.add(part);
    part = new IndexPart.Builder();
    pending.clear();
  }

  private static int root(@Nullable IndexedVersion version, String partition) {
    return version == null
        ? -1
        : version.roots().stream()
            .filter(root -> root.partition().equals(partition))
            .mapToInt(IndexedVersion.Root::directory)
            .findFirst()
            .orElse(-1);
  }

  /** A directory with the parts or entries that remain, and the numbers of its entries so far. */
  private record Level(
      Fingerprint id,
      NameLookup counterparts,
      ArrayDeque<Fingerprint> parts,
      ArrayDeque<DirectoryEntry> entries,
      IntStream.Builder numbers) {}

  private void walk(Fingerprint root, int counterpart) throws IOException {
    ArrayDeque<Level> stack = new ArrayDeque<>();
    if (!known.contains(root)) {
      stack.push(open(root, new NameLookup(index, counterpart), false));
    }
    while (!stack.isEmpty()) {
      Level level = stack.element();
      Level below = level.parts.isEmpty() ? addEntries(level) : addParts(level);
      if (below == null) {
        write(stack.pop());
      } else {
        stack.push(below);
      }
    }
  }

  private Level open(Fingerprint id, NameLookup counterparts, boolean isPart) throws IOException {
    Level level =
        new Level(id, counterparts, new ArrayDeque<>(), new ArrayDeque<>(), IntStream.builder());
    StoredObject object = objects.get(id);
    List<Fingerprint> parts = isPart ? null : DirectoryObject.parts(object);
    if (parts == null) {
      DirectoryObject.readPart(object, level.entries::add);
    } else {
      level.parts.addAll(parts);
    }
    return level;
  }

  /** Stops at a part that must be indexed first, and returns it. */
  private @Nullable Level addParts(Level level) throws IOException {
    for (; !level.parts.isEmpty(); level.parts.remove()) {
      int number = known.indexOf(level.parts.element());
      if (number < 0) {
        return open(level.parts.element(), level.counterparts, true);
      }
      int[] entries =
          number < index.directories()
              ? index.list(number).toArray()
              : pending.get(number - index.directories());
      Arrays.stream(entries).forEach(level.numbers);
    }
    return null;
  }

  /** Stops at a subdirectory that must be indexed first, and returns it. */
  private @Nullable Level addEntries(Level level) throws IOException {
    for (; !level.entries.isEmpty(); level.entries.remove()) {
      DirectoryEntry entry = level.entries.element();
      int counterpart = level.counterparts.find(entry.name());
      Fingerprint directory = entry.directory();
      int child = directory == null ? -1 : known.indexOf(directory);
      if (directory != null && child < 0) {
        return open(
            directory,
            new NameLookup(index, counterpart < 0 ? -1 : index.child(counterpart)),
            false);
      }
      byte[] record = IndexedEntry.write(hashed(entry, counterpart), child);
      boolean isSame = counterpart >= 0 && index.isRecord(counterpart, record);
      level.numbers.add(isSame ? counterpart : index.entries() + part.entry(record));
    }
    return null;
  }

  private void write(Level level) throws IOException {
    int[] entries = level.numbers.build().toArray();
    known.add(level.id);
    pending.add(entries);
    part.directory(IndexPart.directoryRecord(level.id, entries));
    if (part.length() >= PartFiles.LONG_PART / 8) {
      flush();
    }
  }

  /** Adds a missing SHA-256; entry {@code counterpart} (or -1) may have the same content. */
  private DirectoryEntry hashed(DirectoryEntry entry, int counterpart) throws IOException {
    ContentId content = entry.content();
    if (content.kind() != ContentId.Kind.LIST) {
      return entry;
    }
    if (counterpart >= 0) {
      ContentId known = index.entry(counterpart).content();
      if (known.kind() == content.kind()
          && content.requireFingerprint().equals(known.requireFingerprint())) {
        return entry.withContent(known);
      }
    }
    byte[] sha256 = ContentList.open(objects, content.requireFingerprint()).sha256();
    return sha256 == null
        ? entry
        : entry.withContent(
            new ContentId(
                content.kind(), content.fingerprint(), Fingerprint.ofSha256(sha256), null));
  }
}
