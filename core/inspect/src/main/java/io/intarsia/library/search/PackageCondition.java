package io.intarsia.library.search;

import io.intarsia.library.error.LibraryException;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.VersionOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A package that a version must have.
 *
 * @param manager the package manager, or null for any
 * @param name the name of the package or its source package; may contain {@code *}, {@code ?} and
 *     {@code [...]}. Case is ignored for Windows programs
 * @param bounds version constraints, all of which must hold
 */
public record PackageCondition(@Nullable VersionOrder manager, String name, List<Bound> bounds) {
  private static final Pattern BOUND = Pattern.compile("(<=|>=|!=|==|<|>|=)([^<>=!,\\s]+)");

  public PackageCondition {
    bounds = List.copyOf(bounds);
  }

  /**
   * A bound of a version, in the order of the package's manager.
   *
   * @param relation {@code <}, {@code <=}, {@code =}, {@code !=}, {@code >=} or {@code >}
   */
  public record Bound(String relation, String version) {
    private boolean has(VersionOrder order, String other) {
      int compared = order.compare(other, version);
      return switch (relation) {
        case "<" -> compared < 0;
        case "<=" -> compared <= 0;
        case ">" -> compared > 0;
        case ">=" -> compared >= 0;
        case "!=" -> compared != 0;
        default -> compared == 0;
      };
    }
  }

  /**
   * Reads {@code openssl}, {@code openssl<3.0.15}, {@code openssl>=3,<3.0.15} or {@code
   * python:requests}.
   *
   * @throws LibraryException if it is none of these
   */
  public static PackageCondition parse(String text) throws LibraryException {
    String[] parts = text.split("(?=[<>=!])", 2);
    VersionOrder manager = manager(parts[0]);
    String name = manager == null ? parts[0] : parts[0].substring(manager.manager().length() + 1);
    List<Bound> bounds = new ArrayList<>();
    if (parts.length == 2) {
      for (String each : parts[1].split(",", -1)) {
        Matcher bound = BOUND.matcher(each.strip());
        if (!bound.matches()) {
          throw invalid(text);
        }
        bounds.add(new Bound(bound.group(1), bound.group(2)));
      }
    }
    if (name.isBlank()) {
      throw invalid(text);
    }
    return new PackageCondition(manager, name.strip(), bounds);
  }

  private static LibraryException invalid(String text) {
    return new LibraryException(
        "invalid package condition '"
            + text
            + "': expected a form such as 'openssl<3.0.15' or 'openssl>=3,<3.0.15'");
  }

  private static @Nullable VersionOrder manager(String name) {
    return Arrays.stream(VersionOrder.values())
        .filter(order -> name.startsWith(order.manager() + ":"))
        .findFirst()
        .orElse(null);
  }

  /** Whether a package, or its source package, satisfies this condition. */
  public boolean matches(InstalledPackage found) {
    VersionOrder order = VersionOrder.of(found.manager());
    if (manager != null && manager != order) {
      return false;
    }
    String source = found.source();
    String sourceVersion = found.sourceVersion();
    return (isNamed(order, found.name()) && satisfiesBounds(order, found.version()))
        || (source != null
            && isNamed(order, source)
            && satisfiesBounds(order, sourceVersion == null ? found.version() : sourceVersion));
  }

  private boolean isNamed(VersionOrder order, String other) {
    return new Glob(name.getBytes(StandardCharsets.UTF_8), order == VersionOrder.WINDOWS)
        .matches(other.getBytes(StandardCharsets.UTF_8));
  }

  private boolean satisfiesBounds(VersionOrder order, String version) {
    return bounds.stream().allMatch(bound -> bound.has(order, version));
  }
}
