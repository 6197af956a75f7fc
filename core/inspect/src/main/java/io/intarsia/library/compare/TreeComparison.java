package io.intarsia.library.compare;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.Paths;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Walks two trees in the byte order of their paths, descending only where their fingerprints
 * differ. It holds one part of each directory on the current path.
 */
final class TreeComparison {
  private final ObjectSource objects;
  private final Set<FileDifference.Kind> kinds;
  private final Iterator<EntryPair> roots;
  private final ArrayDeque<Level> stack = new ArrayDeque<>();

  /**
   * @param deferred subdirectories whose entries are not due yet: {@code a.txt} sorts between
   *     {@code a} and {@code a/b}
   */
  private record Level(
      byte[] path, DirectoryCursor a, DirectoryCursor b, ArrayDeque<Deferred> deferred) {}

  private record Deferred(byte[] nameWithSlash, EntryPair pair) {}

  /** Skips the directories that cannot contain differences of the given kinds. */
  TreeComparison(ObjectSource objects, List<EntryPair> roots, Set<FileDifference.Kind> kinds) {
    this.objects = objects;
    this.kinds = kinds;
    this.roots = roots.iterator();
  }

  void forEach(EntryVisitor visitor) throws IOException {
    for (EntryPair pair = next(); pair != null; pair = next()) {
      visitor.entries(pair);
    }
  }

  /** The next pair, whose entries may be equal; null at the end. */
  @Nullable EntryPair next() throws IOException {
    while (!stack.isEmpty()) {
      Level level = stack.element();
      level.a.skipCommonParts(level.b);
      DirectoryEntry a = level.a.peek();
      DirectoryEntry b = level.b.peek();
      int order = a == null ? 1 : b == null ? -1 : Arrays.compareUnsigned(a.name(), b.name());
      DirectoryEntry first = order <= 0 ? a : b;
      Deferred deferred = level.deferred.peek();
      if (deferred != null
          && (first == null || Arrays.compareUnsigned(deferred.nameWithSlash, first.name()) < 0)) {
        enter(level.deferred.pop().pair);
      } else if (first == null) {
        stack.pop();
      } else {
        return take(level, first.name(), order);
      }
    }
    EntryPair root = roots.hasNext() ? roots.next() : null;
    if (root != null && differsBelow(root)) {
      enter(root);
    }
    return root;
  }

  private EntryPair take(Level level, byte[] name, int order) throws IOException {
    EntryPair pair =
        new EntryPair(
            Paths.child(level.path, name),
            order <= 0 ? level.a.next() : null,
            order >= 0 ? level.b.next() : null);
    if (differsBelow(pair)) {
      byte[] withSlash = Arrays.copyOf(name, name.length + 1);
      withSlash[name.length] = '/';
      level.deferred.push(new Deferred(withSlash, pair));
    }
    return pair;
  }

  private boolean differsBelow(EntryPair pair) {
    Fingerprint a = directory(pair.a());
    Fingerprint b = directory(pair.b());
    return !Objects.equals(a, b)
        && (a != null || kinds.contains(FileDifference.Kind.ADDED))
        && (b != null || kinds.contains(FileDifference.Kind.REMOVED));
  }

  private void enter(EntryPair pair) throws IOException {
    stack.push(
        new Level(
            pair.path(),
            new DirectoryCursor(objects, directory(pair.a())),
            new DirectoryCursor(objects, directory(pair.b())),
            new ArrayDeque<>()));
  }

  private static @Nullable Fingerprint directory(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.DIRECTORY ? entry.directory() : null;
  }
}
