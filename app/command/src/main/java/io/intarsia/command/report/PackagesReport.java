package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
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
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

  /// @param version in the package manager's format, with epoch and revision
  /// @param architecture in the package manager's naming, or empty
  /// @param manager `dpkg`, `rpm`, `apk`, `pacman`, `opkg`, `windows`, `python`, `node`, `java`,
  ///   `ruby` or `go`
  /// @param source the source package's name, if different
  /// @param sourceVersion its version, if different
  /// @param section category, such as `database`
  /// @param licence as declared by the package
  /// @param path the file that records the package, within its file system
  /// @param images with `packages --all` and `search --package`: each `NAME@V` that contains it
  private record PackageJson(
      String name,
      String version,
      String architecture,
      String manager,
      @Nullable String source,
      @Nullable String sourceVersion,
      @Nullable String section,
      @Nullable String licence,
      String path,
      Optional<OtherSystemJson> otherSystem,
      Optional<List<String>> images,
      NotExaminedKeys notExaminedKeys) {}

  public List<Record> json() {
    return packages.values().stream().map(each -> json(each, NotExaminedKeys.NONE)).toList();
  }

  /** An element that names no package. */
  public Record none(NotExaminedKeys notExamined) {
    var none = new InstalledPackage("", "", "", "", null, null, null, null, "", null, null, null);
    return json(new Installed(none, Map.of()), notExamined);
  }

  private Record json(Installed each, NotExaminedKeys notExamined) {
    InstalledPackage software = each.first;
    List<String> images = new ArrayList<>();
    each.versions.forEach(
        (image, versions) -> versions.forEach(version -> images.add(image + "@" + version)));
    return new PackageJson(
        software.name(),
        software.version(),
        software.architecture(),
        software.manager(),
        software.source(),
        software.sourceVersion(),
        software.section(),
        software.licence(),
        software.path(),
        OtherSystemJson.of(software),
        withImages ? Optional.of(images) : Optional.empty(),
        notExamined);
  }

  /// @param partition the partition or volume with its root file system
  /// @param id as in [system](#system)
  /// @param name as in [system](#system)
  public record OtherSystemJson(
      String partition, String id, String name, @Nullable String release) {
    /** Empty if the package is part of the system that boots. */
    public static Optional<OtherSystemJson> of(InstalledPackage each) {
      return Optional.ofNullable(each.otherSystem())
          .map(other ->
              new OtherSystemJson(
                  other.partition(),
                  other.system().id(),
                  other.system().name(),
                  other.system().release()));
    }
  }
}
