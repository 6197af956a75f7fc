package io.intarsia.command.report;

import io.intarsia.catalog.PatchOption;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.ImageOptions.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Formats the options of {@code patch} that apply to an image. */
public final class OptionsReport {
  private OptionsReport() {}

  public static void json(JsonOutput json, Map<String, ImageOptions> images) {
    json.array();
    images.forEach((image, options) -> {
      json(json.object().put("image", image), options);
      json.endObject();
    });
    json.endArray();
  }

  /** Adds a key to the open object. */
  static void json(JsonOutput json, ImageOptions options) {
    json.array("patchOptions");
    for (Entry entry : options.entries()) {
      json.object()
          .put("option", entry.option().kind().word())
          .put("values", entry.option().values())
          .put("inherited", entry.isInherited())
          .put("inheritedFrom", entry.from())
          .endObject();
    }
    json.endArray();
  }

  public static void text(TextOutput text, Map<String, ImageOptions> images) throws IOException {
    int width = images.keySet().stream().mapToInt(String::length).max().orElse(0);
    for (Map.Entry<String, ImageOptions> image : images.entrySet()) {
      if (image.getValue().entries().isEmpty()) {
        text.pair(width, image.getKey(), "no saved options");
      }
      text(text, width, image.getKey(), image.getValue());
    }
  }

  static void text(TextOutput text, int width, String key, ImageOptions options)
      throws IOException {
    for (Entry entry : options.entries()) {
      String origin = entry.isInherited() ? " (from " + origin(entry) + ")" : "";
      text.pair(width, key, MessageLine.of(argument(entry.option())) + origin);
    }
  }

  /** The image that an option is inherited from. */
  public static String origin(Entry entry) {
    return entry.from() == null ? "an image that you cannot read" : entry.from();
  }

  /** An option as on the command line, but with the number of its files. */
  public static String argument(PatchOption option) {
    String name = "--" + option.kind().word();
    List<String> values = option.values();
    if (values.isEmpty()) {
      return "--reset " + option.kind().word();
    }
    return switch (option.kind()) {
      case TEST, RUN -> name + " '" + values.getFirst().replace("'", "'\\''") + "'";
      case FIRMWARE, REJECT_FINDINGS -> name + " " + values.getFirst();
      case IGNOREFILE, VEX -> name + " with " + Counts.text(values.size(), "file", "files");
      case NO_BOOT, SECURITY, EXCLUDE -> name;
    };
  }
}
