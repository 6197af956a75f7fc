package io.intarsia.library.manifest;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a directory's entries in order, holding one of its parts at a time. Not thread-safe. */
public final class DirectoryCursor {
  private final ObjectSource objects;
  private final ArrayDeque<Fingerprint> parts = new ArrayDeque<>();
  private final ArrayDeque<DirectoryEntry> entries = new ArrayDeque<>();

  /** A null directory counts as empty. */
  public DirectoryCursor(ObjectSource objects, @Nullable Fingerprint directory) throws IOException {
    this.objects = objects;
    if (directory != null) {
      StoredObject object = objects.get(directory);
      List<Fingerprint> split = DirectoryObject.parts(object);
      if (split == null) {
        DirectoryObject.readPart(object, entries::add);
      } else {
        parts.addAll(split);
      }
    }
  }

  /** The next entry without consuming it; null at the end. */
  public @Nullable DirectoryEntry peek() throws IOException {
    while (entries.isEmpty() && !parts.isEmpty()) {
      DirectoryObject.readPart(objects.get(parts.remove()), entries::add);
    }
    return entries.peek();
  }

  /** The next entry; null at the end. */
  public @Nullable DirectoryEntry next() throws IOException {
    return peek() == null ? null : entries.remove();
  }

  /** Skips the parts that both cursors would read next. */
  public void skipCommonParts(DirectoryCursor other) {
    while (entries.isEmpty()
        && other.entries.isEmpty()
        && !parts.isEmpty()
        && parts.element().equals(other.parts.peek())) {
      parts.remove();
      other.parts.remove();
    }
  }
}
