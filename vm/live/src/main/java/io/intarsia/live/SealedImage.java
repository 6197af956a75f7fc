package io.intarsia.live;

import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;

/**
 * A live image as it was at one moment, for a commit, while it may be written on. No other commit
 * of it begins before this is closed.
 */
interface SealedImage extends AutoCloseable {

  /** What it stood on at that moment. */
  LiveRecord live();

  /** Its bytes, and which of them were written. */
  LayerStack disk();

  /**
   * Has the live image stand on a version with these bytes, and drops what that has.
   *
   * @throws io.intarsia.library.error.LibraryException if the version was removed meanwhile
   */
  void rebase(ImageReference version) throws IOException;

  /** Whatever was not rebased stays as it is, and is part of the next commit. */
  @Override
  void close() throws IOException;
}
