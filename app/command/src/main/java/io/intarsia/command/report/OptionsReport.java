package io.intarsia.command.report;

import io.intarsia.catalog.PatchOption;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.ImageOptions.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the options of {@code patch} that apply to an image. */
public final class OptionsReport {
  private OptionsReport() {}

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

  public record ImageOptionsJson(String image, List<PatchOptionJson> patchOptions) {
    public static ImageOptionsJson of(String image, ImageOptions options) {
      return new ImageOptionsJson(image, PatchOptionJson.of(options));
    }
  }

  /// @param option the name of a [saved option](patch.md#saved-options), without `--`
  /// @param values its argument, the contents of its files, or `yes` for a flag; empty if it is
  ///   reset to the default
  /// @param inheritedFrom the image, if you can read it
  record PatchOptionJson(
      String option, List<String> values, boolean inherited, @Nullable String inheritedFrom) {
    static List<PatchOptionJson> of(ImageOptions options) {
      return options.entries().stream()
          .map(entry ->
              new PatchOptionJson(
                  entry.option().kind().word(),
                  entry.option().values(),
                  entry.isInherited(),
                  entry.from()))
          .toList();
    }
  }
}
