package io.intarsia.packages.advisory;

import io.intarsia.packages.OperatingSystem;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A source of advisories: a registry such as {@code PyPI}, or a family such as {@code Debian} with
 * its release ({@code 12}) and codename ({@code bookworm}), if known.
 *
 * @param systemId the os-release {@code ID}; "" for a registry
 */
record Ecosystem(
    String family, @Nullable String release, @Nullable String codename, String systemId) {
  private static final String RED_HAT = "Red Hat";
  private static final String SUSE = "SUSE";
  private static final String OPEN_EULER = "openEuler";
  private static final String TUMBLEWEED = "Tumbleweed";

  /** By os-release {@code ID}. Derivatives are omitted, since they have their own versions. */
  private static final Map<String, String> DISTRIBUTIONS =
      Map.ofEntries(
          Map.entry("debian", "Debian"),
          Map.entry("ubuntu", "Ubuntu"),
          Map.entry("alpine", "Alpine"),
          Map.entry("wolfi", "Wolfi"),
          Map.entry("chainguard", "Chainguard"),
          Map.entry("rocky", "Rocky Linux"),
          Map.entry("almalinux", "AlmaLinux"),
          Map.entry("rhel", RED_HAT),
          Map.entry("sles", SUSE),
          Map.entry("sles_sap", SUSE),
          Map.entry("sled", SUSE),
          Map.entry("sle_hpc", SUSE),
          Map.entry("sle-micro", SUSE),
          Map.entry("sl-micro", SUSE),
          Map.entry("opensuse", "openSUSE"),
          Map.entry("opensuse-leap", "openSUSE"),
          Map.entry("opensuse-leap-micro", "openSUSE"),
          Map.entry("opensuse-tumbleweed", "openSUSE"),
          Map.entry("openEuler", OPEN_EULER),
          Map.entry("mageia", "Mageia"),
          Map.entry("photon", "Photon OS"),
          Map.entry("azurelinux", "Azure Linux"),
          Map.entry("mariner", "Azure Linux"));

  private static final Set<String> FAMILIES = Set.copyOf(DISTRIBUTIONS.values());

  /** Products that get updates after the general support of a service pack has ended. */
  private static final Pattern SUSE_EXTENDED =
      Pattern.compile("LTSS|ESPOS|BCL|TERADATA|Enterprise Real Time");

  private static final Pattern UBUNTU_VARIANT = Pattern.compile("-(fips|realtime|bluefield)");
  private static final Pattern CODENAME = Pattern.compile("([a-z]+)(\\)|/sid)$");
  private static final Pattern NOT_A_NUMBER = Pattern.compile("[^0-9]+");

  static Ecosystem registry(String name) {
    return new Ecosystem(name, null, null, "");
  }

  /** A system's distribution, or null if no advisories are published for it. */
  static @Nullable Ecosystem of(@Nullable OperatingSystem system) {
    String family = system == null ? null : DISTRIBUTIONS.get(system.id());
    if (system == null || family == null) {
      return null;
    }
    Matcher word = CODENAME.matcher(system.name());
    String release =
        switch (system.id()) {
          case "opensuse-tumbleweed" -> TUMBLEWEED;
          // Only the name has the service pack: openEuler 22.03 (LTS-SP4).
          case OPEN_EULER -> numbers(system.name());
          default -> system.release();
        };
    return new Ecosystem(family, release, word.find() ? word.group(1) : null, system.id());
  }

  /** The name without its release, for {@code Debian:12}. */
  static String family(String name) {
    int colon = name.indexOf(':');
    return colon < 0 ? name : name.substring(0, colon);
  }

  static boolean isDistribution(String name) {
    return FAMILIES.contains(family(name));
  }

  /** OSV's schema defines Photon OS, but osv.dev does not collect its advisories. */
  boolean isExportedByOsv() {
    return !systemId.equals("photon");
  }

  boolean isRedHat() {
    return family.equals(RED_HAT);
  }

  boolean isUbuntu() {
    return family.equals("Ubuntu");
  }

  /** The name of the paid updates, for people. */
  String subscription() {
    return isUbuntu() ? "Ubuntu Pro" : "extended support";
  }

  /** What an advisory for {@code Debian:12} or {@code Alpine:v3.18} means for this ecosystem. */
  Channel channel(String name) {
    if (name.equals(family) || (codename != null && name.equals(family + ":" + codename))) {
      return Channel.STANDARD;
    }
    if (release == null || !family(name).equals(family)) {
      return Channel.NONE;
    }
    String product = name.substring(family.length() + 1);
    if (isUbuntu()) {
      // Variants such as FIPS and real-time have longer names, and packages of their own.
      String plain = product.replace(":LTS", "");
      return plain.equals("Pro:" + release) ? Channel.EXTENDED : standardIf(plain.equals(release));
    }
    return switch (family) {
      case RED_HAT -> RedHat.channel(product, release);
      case SUSE -> suseChannel(product);
      case OPEN_EULER -> standardIf(numbers(product).equals(release));
      default ->
          standardIf(product.equals(release) || (release + ".").startsWith(numbers(product) + "."));
    };
  }

  /**
   * Whether {@code name} is a variant of this Ubuntu release, and {@code source} exists only for
   * it, as {@code linux-fips} does for {@code Ubuntu:Pro:FIPS-updates:22.04:LTS}.
   */
  boolean isVariantPackage(String name, String source) {
    if (!isUbuntu()) {
      return false;
    }
    Matcher variant = UBUNTU_VARIANT.matcher(source);
    return variant.find()
        && name.contains(":" + release)
        && name.toLowerCase(Locale.ROOT).contains(variant.group(1));
  }

  private Channel suseChannel(String product) {
    // Each service pack has packages of its own.
    if (!numbers(product.replaceFirst("Python \\d ", "")).equals(release)
        || product.contains("Installer Updates")) {
      return Channel.NONE;
    }
    if (product.contains("Live Patching") || product.contains("Extension")) {
      return Channel.ADD_ON;
    }
    boolean isOtherEdition = product.contains("Server for SAP") && !systemId.equals("sles_sap");
    return isOtherEdition || SUSE_EXTENDED.matcher(product).find()
        ? Channel.EXTENDED
        : Channel.STANDARD;
  }

  private static Channel standardIf(boolean isNamed) {
    return isNamed ? Channel.STANDARD : Channel.NONE;
  }

  private static String numbers(String text) {
    return NOT_A_NUMBER.matcher(text).replaceAll(".").replaceAll("^\\.|\\.$", "");
  }
}
