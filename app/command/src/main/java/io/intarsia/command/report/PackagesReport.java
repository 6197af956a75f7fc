package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Packages, each once, with the versions of images that have it. */
public final class PackagesReport {
  private static final Comparator<Same> ORDER =
      Comparator.comparing(Same::manager)
          .thenComparing(Same::name)
          .thenComparing((a, b) -> VersionOrder.of(a.manager).compare(a.version, b.version))
          .thenComparing(Same::version)
          .thenComparing(Same::architecture);

  private final boolean withImages;
  private final Map<Same, Installed> packages = new TreeMap<>(ORDER);

  private record Same(String manager, String name, String version, String architecture) {}

  /** A package as the first image has it, and the versions by image that have it. */
  private record Installed(InstalledPackage first, Map<String, List<Integer>> versions) {}

  /**
   * @param withImages whether to say which images have each
   */
  public PackagesReport(boolean withImages) {
    this.withImages = withImages;
  }

  /** Adds a package; that of an image without a version counts for no image. */
  public void add(ImageReference image, InstalledPackage each) {
    Integer version = image.version();
    List<Integer> versions =
        packages
            .computeIfAbsent(
                new Same(each.manager(), each.name(), each.version(), each.architecture()),
                _ -> new Installed(each, new TreeMap<>()))
            .versions
            .computeIfAbsent(image.name(), _ -> new ArrayList<>());
    if (version != null && !versions.contains(version)) {
      versions.add(version);
    }
  }

  public void json(JsonOutput json) {
    json.array();
    for (Installed each : packages.values()) {
      InstalledPackage said = each.first;
      json.object()
          .put("name", said.name())
          .put("version", said.version())
          .put("architecture", said.architecture())
          .put("manager", said.manager())
          .put("source", said.source())
          .put("sourceVersion", said.sourceVersion())
          .put("section", said.section())
          .put("licence", said.licence())
          .put("path", said.path());
      if (withImages) {
        json.array("images");
        each.versions.forEach(
            (image, versions) -> versions.forEach(version -> json.add(image + "@" + version)));
        json.endArray();
      }
      json.endObject();
    }
    json.endArray();
  }

  public void text(TextOutput text) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(row("MANAGER", "PACKAGE", "VERSION", "ARCH", "SECTION", withImages ? "IMAGES" : ""));
    for (Installed each : packages.values()) {
      InstalledPackage said = each.first;
      rows.add(
          row(
              said.manager(),
              said.name(),
              said.version(),
              said.architecture(),
              said.section(),
              withImages ? images(each.versions) : ""));
    }
    text.table(rows, "llllll");
  }

  private static String[] row(@Nullable String... cells) {
    String[] row = new String[cells.length];
    for (int i = 0; i < cells.length; i++) {
      row[i] = Objects.requireNonNullElse(cells[i], "");
    }
    return row;
  }

  /** Versions, with those of an image together. */
  public static String images(List<ImageReference> references) {
    Map<String, List<Integer>> versions = new TreeMap<>();
    for (ImageReference each : references) {
      versions.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each.version());
    }
    return images(versions);
  }

  private static String images(Map<String, List<Integer>> versions) {
    StringBuilder images = new StringBuilder();
    versions.forEach((image, numbers) ->
        images
            .append(images.isEmpty() ? "" : " ")
            .append(image)
            .append('@')
            .append(VersionNumbers.text(numbers)));
    return images.toString();
  }
}
