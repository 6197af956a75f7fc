package io.intarsia.packages.windows;

import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.registry.Key;
import io.intarsia.packages.registry.Values;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The edition of a Windows installation.
 *
 * @param name such as {@code Windows 11 Pro 24H2 (build 26100.2894)}
 * @param release such as {@code 10.0.26100}, or null
 */
public record Edition(String name, @Nullable String release) {
  public static final Edition UNKNOWN = new Edition("Windows", null);

  private static final int FIRST_BUILD_OF_11 = 22_000;

  /** Reads it from the {@code SOFTWARE} hive. */
  public static Edition of(Hive hive) throws IOException {
    Key key = hive.root().find("Microsoft\\Windows NT\\CurrentVersion");
    if (key == null) {
      return UNKNOWN;
    }
    Values values = key.values();
    String build = first(values, "CurrentBuildNumber", "CurrentBuild");
    String name =
        joined(product(values, build), " ", first(values, "DisplayVersion", "CSDVersion"));
    String release = joined(version(values), ".", build);
    return new Edition(
        build.isEmpty() ? name : name + " (build " + joined(build, ".", values.text("UBR")) + ")",
        release.isEmpty() ? null : release);
  }

  /** Windows 11 has kept the product names of Windows 10. */
  private static String product(Values values, String build) throws IOException {
    String product = values.text("ProductName");
    if (product.isEmpty()) {
      return UNKNOWN.name;
    }
    return build.matches("[0-9]{1,9}") && Integer.parseInt(build) >= FIRST_BUILD_OF_11
        ? product.replaceFirst("^Windows 10\\b", "Windows 11")
        : product;
  }

  /** {@code CurrentVersion} has stayed at 6.3 since Windows 8.1. */
  private static String version(Values values) throws IOException {
    String major = values.text("CurrentMajorVersionNumber");
    return major.isEmpty()
        ? values.text("CurrentVersion")
        : joined(major, ".", values.text("CurrentMinorVersionNumber"));
  }

  private static String first(Values values, String name, String fallback) throws IOException {
    String text = values.text(name);
    return text.isEmpty() ? values.text(fallback) : text;
  }

  private static String joined(String a, String separator, String b) {
    return a.isEmpty() || b.isEmpty() ? a + b : a + separator + b;
  }
}
