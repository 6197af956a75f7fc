package io.intarsia.library.manifest;

import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads directories, split or not. */
public final class DirectoryObject {
  private DirectoryObject() {}

  /** Takes entries in ascending order of their names' bytes. */
  @FunctionalInterface
  public interface EntryVisitor {
    void entry(DirectoryEntry entry) throws IOException;
  }

  public static void read(ObjectSource objects, Fingerprint directory, EntryVisitor visitor)
      throws IOException {
    StoredObject object = objects.get(directory);
    List<Fingerprint> parts = parts(object);
    if (parts == null) {
      readPart(object, visitor);
      return;
    }
    for (Fingerprint part : parts) {
      readPart(objects.get(part), visitor);
    }
  }

  /** The parts of a directory that is split, in order; null when it is not. */
  public static @Nullable List<Fingerprint> parts(StoredObject object) throws IOException {
    if (object.kind() != (byte) Kinds.DIRECTORY_SPLIT) {
      return null;
    }
    List<Fingerprint> parts = new ArrayList<>();
    BodyReader body = References.open(object, Kinds.DIRECTORY_SPLIT);
    while (body.remaining() > 0) {
      parts.add(References.object(body, object));
    }
    return parts;
  }

  /** The first name in a part of a split directory. */
  public static byte[] firstName(StoredObject part) throws IOException {
    return DirectoryEntry.read(References.open(part, Kinds.DIRECTORY), part).name();
  }

  /** Visits the entries of a directory that is not split, or of a part. */
  public static void readPart(StoredObject object, EntryVisitor visitor) throws IOException {
    BodyReader body = References.open(object, Kinds.DIRECTORY);
    while (body.remaining() > 0) {
      WorkCounter.STORED_ENTRIES.add(1);
      visitor.entry(DirectoryEntry.read(body, object));
    }
  }

  /** The entries of a directory that is not split, or of a part. */
  public static List<DirectoryEntry> entries(StoredObject object) throws IOException {
    List<DirectoryEntry> entries = new ArrayList<>();
    readPart(object, entries::add);
    return entries;
  }

  /** The entry with exactly this name, or null. For many names, keep a {@link DirectoryLookup}. */
  public static @Nullable DirectoryEntry find(
      ObjectSource objects, Fingerprint directory, byte[] name) throws IOException {
    return new DirectoryLookup(objects).find(directory, name);
  }
}
