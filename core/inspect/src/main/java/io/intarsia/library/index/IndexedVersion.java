package io.intarsia.library.index;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A version's image manifest and its file systems, in the order of {@code show}. */
public record IndexedVersion(Fingerprint manifest, List<Root> roots) {
  public IndexedVersion {
    roots = List.copyOf(roots);
  }

  /** A file system's partition name and the number of its root directory. */
  public record Root(String partition, int directory) {}

  void write(BodyWriter body) {
    body.raw(manifest.toBytes(), 0, Fingerprint.LENGTH).varint(roots.size());
    for (Root root : roots) {
      body.bytes(root.partition.getBytes(StandardCharsets.UTF_8)).varint(root.directory);
    }
  }

  static IndexedVersion read(IndexReader reader) throws IOException {
    Fingerprint manifest = reader.fingerprint();
    int count = reader.number();
    List<Root> roots = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      roots.add(new Root(new String(reader.bytes(), StandardCharsets.UTF_8), reader.number()));
    }
    return new IndexedVersion(manifest, roots);
  }
}
