package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;

/**
 * Commits a live image that is not open. It reads sealed layers only, so a VM may start meanwhile.
 */
record OfflineCommit(LibraryServices library, LiveRecord live, LayerStack disk, Rebase rebase)
    implements SealedImage {
  @FunctionalInterface
  interface Rebase {
    void run(LiveRecord live, ImageReference version, int nextLayer) throws IOException;
  }

  /** Opens the sealed layers, which are those before {@code nextLayer}. */
  static OfflineCommit of(
      LibraryServices library,
      LiveDirectory directory,
      LiveRecord live,
      int nextLayer,
      Rebase rebase)
      throws IOException {
    LayerKeys keys = OpenImage.keys(library, live);
    LayerStack disk =
        LayeredDisk.openSealed(
            directory.layers(live),
            live.firstLayer(),
            nextLayer,
            OpenImage.base(library, live),
            keys);
    return new OfflineCommit(library, live, disk, rebase);
  }

  @Override
  public void rebase(ImageReference version) throws IOException {
    try {
      rebase.run(live, version, disk.nextLayer());
    } catch (LibraryException e) {
      if (!library.liveRecords().isDiscarded(live.id())) {
        throw e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    disk.close();
  }
}
