package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.layers.Layer;
import java.io.IOException;
import java.util.List;

/** Reports the layers of a backing chain, base first. */
public final class LayerReport {
  private LayerReport() {}

  /** Adds the layers to the open object. */
  public static void json(JsonOutput json, List<Layer> layers) {
    json.array("layers");
    for (Layer layer : layers) {
      json.object()
          .put("file", layer.file().toString())
          .put("version", layer.version())
          .put("wasThere", layer.wasThere())
          .put("bytes", layer.bytes())
          .endObject();
    }
    json.endArray();
  }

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
}
