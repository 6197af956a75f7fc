package io.intarsia.library.transfer;

import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.Kinds;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the data that a version needs in addition to other versions: objects after their
 * references, and chunks in disk order. Some listed chunks may also occur in the other versions.
 */
final class Needed {
  private final SharedNames names;
  private final OlderParts older;
  private final Groups groups;

  /** Objects that the other versions have, or that are listed. */
  private final FingerprintSet done;

  private final ArrayDeque<Level> levels = new ArrayDeque<>();

  /** An object whose references are being listed. */
  private record Level(Fingerprint name, StoredObject object, Iterator<Fingerprint> below) {}

  private Needed(SharedNames names, OlderParts older, FingerprintSet done, Groups groups) {
    this.names = names;
    this.older = older;
    this.done = done;
    this.groups = groups;
  }

  /** Lists a version's data beyond the receiver's {@code common} versions, most similar first. */
  static void list(SharedNames names, Fingerprint version, List<Fingerprint> common, Groups groups)
      throws IOException {
    FingerprintSet done = new FingerprintSet();
    for (Fingerprint other : common) {
      addObjects(names, other, done);
    }
    OlderParts older = OlderParts.of(names, common.isEmpty() ? null : common.getFirst(), version);
    new Needed(names, older, done, groups).walk(version);
    groups.end();
  }

  /** Adds the objects at and below a root. */
  static void addObjects(SharedNames names, Fingerprint root, FingerprintSet done)
      throws IOException {
    ArrayDeque<Fingerprint> todo = new ArrayDeque<>(List.of(root));
    while (!todo.isEmpty()) {
      Fingerprint next = todo.pop();
      if (done.add(next)) {
        names.get(next).objectRefs().forEach(todo::push);
      }
    }
  }

  private void walk(Fingerprint root) throws IOException {
    open(root);
    while (!levels.isEmpty()) {
      Level level = levels.getFirst();
      if (level.below.hasNext()) {
        open(level.below.next());
      } else {
        levels.pop();
        close(level);
      }
    }
  }

  private void open(Fingerprint name) throws IOException {
    if (!done.add(name)) {
      return;
    }
    if (levels.size() > StoredObject.MAX_DEPTH) {
      throw new InvalidObjectException("references are nested too deeply");
    }
    StoredObject object = names.get(name);
    OlderParts.Part before = older.of(name);
    if (object.kind() == (byte) Kinds.CONTENT && before != null && before.isObject()) {
      List<Fingerprint> parts = names.get(before.name()).objectRefs();
      for (int i = 0; i < Math.min(parts.size(), object.objectRefs().size()); i++) {
        older.put(object.objectRefs().get(i), new OlderParts.Part(parts.get(i), true));
      }
    }
    levels.push(new Level(name, object, inDiskOrder(name, object).iterator()));
  }

  /** An object's references; for a disk, its block map comes first. */
  private List<Fingerprint> inDiskOrder(Fingerprint name, StoredObject object) throws IOException {
    if (object.kind() != (byte) Kinds.DISK) {
      return object.objectRefs();
    }
    Set<Fingerprint> ordered = new LinkedHashSet<>();
    DiskManifest.get(names, name).nodes().stream().filter(Objects::nonNull).forEach(ordered::add);
    ordered.addAll(object.objectRefs());
    return List.copyOf(ordered);
  }

  /** Lists an object and its chunks, after the objects that it references. */
  private void close(Level level) throws IOException {
    StoredObject object = level.object;
    OlderParts.Part before = older.of(level.name);
    StoredObject old = before != null && before.isObject() ? names.get(before.name()) : null;
    Set<Fingerprint> known = old == null ? Set.of() : new HashSet<>(old.chunkRefs());
    if (isContent(object)) {
      listContent(object, before, old, known);
    } else {
      for (Fingerprint chunk : object.chunkRefs()) {
        if (known.contains(chunk)) {
          continue;
        }
        boolean isFile = object.kind() != (byte) Kinds.BLOCK_MAP_SEGMENT || older.isFile(chunk);
        OlderParts.Part part = older.of(chunk);
        list(
            isFile ? Group.Kind.CHUNKS : Group.Kind.BLOCKS,
            chunk,
            part == null ? null : chunk(part));
      }
    }
    int length = object.encode().length;
    groups.add(
        Group.Kind.OBJECTS,
        level.name,
        length,
        before == null || old == null || Kinds.mayHaveAttributes(old.kind())
            ? List.of()
            : List.of(new Groups.Base(before.name(), old.encode().length)));
  }

  private static boolean isContent(StoredObject object) {
    return object.kind() == (byte) Kinds.CONTENT || object.kind() == (byte) Kinds.CONTENT_PART;
  }

  /** Lists a file's chunks, each with its predecessor as the delta base. */
  private void listContent(
      StoredObject object,
      OlderParts.@Nullable Part before,
      @Nullable StoredObject old,
      Set<Fingerprint> known)
      throws IOException {
    for (int i = 0; i < object.chunkRefs().size(); i++) {
      if (known.contains(object.chunkRefs().get(i))) {
        continue;
      }
      Fingerprint base = null;
      if (old != null && i < old.chunkRefs().size()) {
        base = old.chunkRefs().get(i);
      } else if (before != null && !before.isObject() && i == 0) {
        base = before.name();
      }
      list(Group.Kind.CHUNKS, object.chunkRefs().get(i), base);
    }
  }

  /** The first chunk of a predecessor; null if it has none. */
  private @Nullable Fingerprint chunk(OlderParts.Part part) throws IOException {
    if (!part.isObject()) {
      return part.name();
    }
    List<Fingerprint> chunks = names.get(part.name()).chunkRefs();
    return chunks.isEmpty() ? null : chunks.getFirst();
  }

  private void list(Group.Kind kind, Fingerprint chunk, @Nullable Fingerprint base)
      throws IOException {
    groups.add(
        kind,
        chunk,
        names.length(chunk),
        base == null || base.equals(chunk)
            ? List.of()
            : List.of(new Groups.Base(base, names.length(base))));
  }
}
