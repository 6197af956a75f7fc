package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.VersionOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A package as advisories name it, often by source.
 *
 * @param stream of an RPM module, such as {@code perl:5.32}, or null
 * @param binary the installed RPM's name, if this is its source package; otherwise null
 */
record Subject(
    Ecosystem ecosystem,
    String name,
    Comparator<String> order,
    String version,
    @Nullable String stream,
    @Nullable String binary) {
  /** Compares versions whose epoch is not stated. */
  private static final Comparator<String> WITHOUT_EPOCH =
      Comparator.comparing(Subject::withoutEpoch, VersionOrder.RPM);

  Subject(
      Ecosystem ecosystem,
      String name,
      Comparator<String> order,
      String version,
      @Nullable String stream) {
    this(ecosystem, name, order, version, stream, null);
  }

  boolean isRpm() {
    return binary != null || order.equals(VersionOrder.RPM);
  }

  /** A Python package's name in the normal form of PEP 503. */
  static String pythonName(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_.]+", "-");
  }

  /**
   * A placeholder such as {@code ${revision}} or {@code UNKNOWN} would sort outside most ranges.
   */
  static boolean lacksVersion(InstalledPackage each) {
    return !Affected.hasDigit(each.version()) || each.version().contains("${");
  }

  /** The names of a package; none if no advisories are published for it. */
  static List<Subject> of(@Nullable OperatingSystem system, InstalledPackage each) {
    String name = each.name();
    if (lacksVersion(each)) {
      return List.of();
    }
    return switch (each.manager()) {
      case "dpkg", "apk", "rpm" -> {
        Ecosystem distribution = Ecosystem.of(system);
        yield distribution == null ? List.of() : ofSystem(distribution, each);
      }
      case "python" -> List.of(language("PyPI", pythonName(name), VersionOrder.PYTHON, each));
      case "node" -> List.of(language("npm", name, VersionOrder.NODE, each));
      case "ruby" -> List.of(language("RubyGems", name, VersionOrder.RUBY, each));
      case "go" -> List.of(language("Go", name, VersionOrder.GO, each));
      case "java" ->
          name.indexOf(':') > 0 || MavenNames.lacksGroup(each)
              ? List.of(language("Maven", name, VersionOrder.JAVA, each))
              : List.of();
      default -> List.of();
    };
  }

  static Subject ofMaven(String name, String version) {
    return language("Maven", name, VersionOrder.JAVA, InstalledPackage.of("java", name, version));
  }

  private static Subject language(
      String registry, String name, VersionOrder order, InstalledPackage each) {
    return new Subject(Ecosystem.registry(registry), name, order, each.version(), null);
  }

  private static List<Subject> ofSystem(Ecosystem distribution, InstalledPackage each) {
    String name = Objects.requireNonNullElse(each.source(), each.name());
    String version = Objects.requireNonNullElse(each.sourceVersion(), each.version());
    if (!each.manager().equals("rpm")) {
      VersionOrder order = VersionOrder.of(each.manager());
      Subject source = new Subject(distribution, name, order, version, null);
      SignedSource signed = SignedSource.of(name, each.version());
      return signed == null
          ? List.of(source)
          : List.of(
              source, new Subject(distribution, signed.name(), order, signed.version(), null));
    }
    // Some RPM distributions name binary packages in advisories, others source packages.
    String stream = each.moduleStream();
    Subject itself =
        new Subject(distribution, each.name(), VersionOrder.RPM, each.version(), stream);
    // An RPM does not record the epoch of its source, which may differ from its own.
    return name.equals(each.name())
        ? List.of(itself)
        : List.of(
            itself, new Subject(distribution, name, WITHOUT_EPOCH, version, stream, each.name()));
  }

  static String withoutEpoch(String version) {
    return version.substring(version.indexOf(':') + 1);
  }
}
