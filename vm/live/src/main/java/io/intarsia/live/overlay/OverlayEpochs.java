package io.intarsia.live.overlay;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;

/**
 * The data keys behind an overlay's layers, from their headers. Needs neither keys nor the lock.
 *
 * @param oldest the lowest epoch of any layer
 * @param newest the epoch of the layer that takes writes
 */
public record OverlayEpochs(int oldest, int newest) {
  /** Takes the directory of the layers; throws {@link NoSuchFileException} if there are none. */
  public static OverlayEpochs of(Path directory) throws IOException {
    IntSummaryStatistics epochs = new IntSummaryStatistics();
    for (int number : LayerDirectory.numbers(directory)) {
      try {
        epochs.accept(LayerHeader.read(directory.resolve(Integer.toString(number))).epoch());
      } catch (NoSuchFileException e) {
        // a commit has just dropped the layer
      }
    }
    if (epochs.getCount() == 0) {
      throw new NoSuchFileException(directory.toString(), null, "the overlay has no layers");
    }
    return new OverlayEpochs(epochs.getMin(), epochs.getMax());
  }
}
