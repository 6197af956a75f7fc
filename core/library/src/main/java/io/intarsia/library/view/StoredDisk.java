package io.intarsia.library.view;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;

/**
 * A disk of a stored version.
 *
 * @param number starting at 0
 * @param id the fingerprint of its manifest
 */
public record StoredDisk(int number, Fingerprint id, DiskManifest manifest) {

  /** {@code d0}. */
  public String name() {
    return "d" + number;
  }

  /**
   * The disk's bytes, as they were checked in. They can be read as long as the store of the reader
   * is open.
   *
   * @param description for error messages
   */
  public ByteSource open(String description, ChunkReader reader) {
    return new ImageView(description, reader, manifest.blockMap(reader::readObject));
  }

  /** The same for a reader that wants scattered parts: nothing is loaded ahead. */
  public ImageView openForParts(String description, ChunkReader reader) {
    return new ImageView(description, reader, manifest.blockMap(reader::readObject), false);
  }
}
