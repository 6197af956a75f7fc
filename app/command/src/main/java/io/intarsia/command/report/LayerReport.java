package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.layers.Layer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reports the layers of a backing chain, base first. */
public final class LayerReport {
  private LayerReport() {}

  /**
   * Prints one line per layer.
   *
   * @param done the word after the size, such as "written"
   */
  public static void text(TextOutput text, List<Layer> layers, String done) throws IOException {
    for (Layer layer : layers) {
      String what = layer.wasThere() ? "already present" : Sizes.text(layer.bytes()) + " " + done;
      text.line(layer.version() + " in " + layer.file() + ", " + what);
    }
  }

  /// @param wasThere whether the file (`checkout`) or version (`checkin`) already existed
  /// @param bytes data written to the file, or added to the store
  public record LayerJson(Path file, String version, boolean wasThere, long bytes) {
    /** Empty without {@code --layers}. */
    public static Optional<List<LayerJson>> of(List<Layer> layers) {
      return JsonKeys.unlessEmpty(
          layers.stream()
              .map(layer ->
                  new LayerJson(layer.file(), layer.version(), layer.wasThere(), layer.bytes()))
              .toList());
    }
  }
}
