package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists each package once, with the versions that contain it. */
public final class PackagesReport {
  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::otherSystem)
          .thenComparing(Key::manager)
          .thenComparing(Key::name)
          .thenComparing((a, b) -> VersionOrder.of(a.manager).compare(a.version, b.version))
          .thenComparing(Key::version)
          .thenComparing(Key::architecture);

  private final boolean withImages;
  private final Map<Key, Installed> packages = new TreeMap<>(ORDER);

  private record Key(
      String otherSystem, String manager, String name, String version, String architecture) {}

  /** The first occurrence of a package, and the versions of each image that contain it. */
  private record Installed(InstalledPackage first, Map<String, List<Integer>> versions) {}

  /**
   * @param withImages whether to list the images that contain each package
   */
  public PackagesReport(boolean withImages) {
    this.withImages = withImages;
  }

  /** Adds a package. If the reference has no version number, no version is recorded. */
  public void add(ImageReference image, InstalledPackage each) {
    Integer version = image.version();
    List<Integer> versions =
        packages
            .computeIfAbsent(
                new Key(
                    OtherSystem.label(each.otherSystem()),
                    each.manager(),
                    each.name(),
                    each.version(),
                    each.architecture()),
                _ -> new Installed(each, new TreeMap<>()))
            .versions
            .computeIfAbsent(image.name(), _ -> new ArrayList<>());
    if (version != null && !versions.contains(version)) {
      versions.add(version);
    }
  }

  public boolean isEmpty() {
    return packages.isEmpty();
  }

  /** Adds the packages to an open list. */
  public void json(JsonOutput json) {
    for (Installed each : packages.values()) {
      begin(json, each).endObject();
    }
  }

  /** Begins an element that names no package. */
  public void beginEmpty(JsonOutput json) {
    begin(
        json,
        new Installed(
            new InstalledPackage("", "", "", "", null, null, null, null, "", null, null, null),
            Map.of()));
  }

  private JsonOutput begin(JsonOutput json, Installed each) {
    InstalledPackage software = each.first;
    json.object()
        .put("name", software.name())
        .put("version", software.version())
        .put("architecture", software.architecture())
        .put("manager", software.manager())
        .put("source", software.source())
        .put("sourceVersion", software.sourceVersion())
        .put("section", software.section())
        .put("licence", software.licence())
        .put("path", software.path());
    addOtherSystem(json, software);
    if (withImages) {
      json.array("images");
      each.versions.forEach(
          (image, versions) -> versions.forEach(version -> json.add(image + "@" + version)));
      json.endArray();
    }
    return json;
  }

  /** Adds a key to the open object if the package is not part of the system that boots. */
  public static void addOtherSystem(JsonOutput json, InstalledPackage each) {
    OtherSystem other = each.otherSystem();
    if (other != null) {
      json.object("otherSystem")
          .put("partition", other.partition())
          .put("id", other.system().id())
          .put("name", other.system().name())
          .put("release", other.system().release())
          .endObject();
    }
  }

  public void text(TextOutput text) throws IOException {
    new Columns<Installed>()
        .left("MANAGER", each -> each.first.manager())
        .left("PACKAGE", each -> each.first.name())
        .left("VERSION", each -> each.first.version())
        .left("ARCH", each -> each.first.architecture())
        .left("SECTION", each -> each.first.section())
        .leftIfAny(
            "OTHER SYSTEM", each -> OtherSystem.label(each.first.otherSystem()), packages.values())
        .left(
            withImages ? "IMAGES" : "",
            each -> withImages ? VersionNumbers.byImage(each.versions) : "")
        .print(text, packages.values());
  }
}
