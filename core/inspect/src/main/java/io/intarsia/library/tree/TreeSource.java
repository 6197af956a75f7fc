package io.intarsia.library.tree;

import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Where {@link OpenTrees} reads: a store or a server. Thread-safe. */
public interface TreeSource extends Closeable {
  /**
   * A version that the reader can read.
   *
   * @param name {@code NAME@V}
   */
  record Found(String name, Fingerprint manifest) {}

  /** The trees of this source. Closing them closes it. */
  default OpenTrees trees() {
    return new OpenTrees(this);
  }

  Found find(ImageReference image) throws IOException;

  ChunkReader reader();

  /** A hint that these files are read next, in this order. */
  default void prefetch(List<ContentId> contents) throws IOException {}

  /** Protects a version's data from garbage collection, if possible, until the result is closed. */
  Closeable keep(Fingerprint manifest) throws IOException;
}
