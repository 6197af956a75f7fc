package io.intarsia.library.checkin.plan;

import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The parts of a stored directory. One that is not split is its only part. Not thread-safe. */
public final class DirectoryParts {
  private final ObjectSource objects;

  private final List<Fingerprint> parts;
  private final Map<Integer, byte[]> firstNames = new HashMap<>();

  public DirectoryParts(ObjectSource objects, Fingerprint directory) throws IOException {
    this.objects = objects;

    List<Fingerprint> split = DirectoryObject.parts(objects.get(directory));
    this.parts = split == null ? List.of(directory) : split;
  }

  public int count() {
    return parts.size();
  }

  public Fingerprint fingerprint(int part) {
    return parts.get(part);
  }

  public void read(int part, DirectoryObject.EntryVisitor visitor) throws IOException {
    DirectoryObject.readPart(objects.get(parts.get(part)), visitor);
  }

  /** The part in which a name belongs, whether it is there or not. */
  public int partOf(byte[] name) throws IOException {
    int low = 0;
    int high = parts.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (Arrays.compareUnsigned(firstName(middle), name) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private byte[] firstName(int part) throws IOException {
    byte[] name = firstNames.get(part);
    if (name == null) {
      name = DirectoryObject.firstName(objects.get(parts.get(part)));
      firstNames.put(part, name);
    }
    return name;
  }
}
