package io.intarsia.live;

import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;

/** A point-in-time view of a live image for a commit. Other commits wait until it is closed. */
interface SealedImage extends AutoCloseable {

  /** The record at the time of sealing. */
  LiveRecord live();

  /** Its bytes, and which of them were written. */
  LayerStack disk();

  /**
   * Rebases the live image onto a version with these bytes, and drops the committed layers.
   *
   * @throws io.intarsia.library.error.LibraryException if the version was removed meanwhile
   */
  void rebase(ImageReference version) throws IOException;

  /** Layers that were not rebased remain for the next commit. */
  @Override
  void close() throws IOException;
}
