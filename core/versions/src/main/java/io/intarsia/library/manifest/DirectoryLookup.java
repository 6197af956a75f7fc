package io.intarsia.library.manifest;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds entries by name. It keeps recent directories, which the next path often shares. */
public final class DirectoryLookup {
  private static final int MAX_STORED_BYTES = 1 << 20;

  private final ObjectSource objects;
  private final RecentlyUsed<Fingerprint, Decoded> recent =
      new RecentlyUsed<>(MAX_STORED_BYTES, each -> 1L + each.storedBytes);

  /** A directory has either parts or entries. */
  private record Decoded(List<Fingerprint> parts, List<DirectoryEntry> entries, int storedBytes) {}

  public DirectoryLookup(ObjectSource objects) {
    this.objects = objects;
  }

  public ObjectSource objects() {
    return objects;
  }

  /** The entry with exactly this name, or null. The parts of a split directory are bisected. */
  public @Nullable DirectoryEntry find(Fingerprint directory, byte[] name) throws IOException {
    Decoded whole = recent.get(directory, () -> decode(directory));
    int low = 0;
    int high = Math.max(1, whole.parts.size());
    while (low < high) {
      int middle = (low + high) >>> 1;
      List<DirectoryEntry> entries =
          whole.parts.isEmpty() ? whole.entries : entries(whole.parts.get(middle));
      for (DirectoryEntry entry : entries.reversed()) {
        if (Arrays.equals(entry.name(), name)) {
          return entry;
        }
      }
      if (entries.isEmpty() || Arrays.compareUnsigned(name, entries.getFirst().name()) < 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return null;
  }

  private Decoded decode(Fingerprint directory) throws IOException {
    StoredObject object = objects.get(directory);
    List<Fingerprint> parts = DirectoryObject.parts(object);
    return parts == null ? decodePart(object) : new Decoded(parts, List.of(), object.body().length);
  }

  private List<DirectoryEntry> entries(Fingerprint part) throws IOException {
    return recent.get(part, () -> decodePart(objects.get(part))).entries;
  }

  private static Decoded decodePart(StoredObject part) throws IOException {
    return new Decoded(List.of(), DirectoryObject.entries(part), part.body().length);
  }
}
