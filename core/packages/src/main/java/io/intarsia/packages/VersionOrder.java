package io.intarsia.packages;

import io.intarsia.packages.order.ApkOrder;
import io.intarsia.packages.order.DebianOrder;
import io.intarsia.packages.order.MavenOrder;
import io.intarsia.packages.order.PacmanOrder;
import io.intarsia.packages.order.PythonOrder;
import io.intarsia.packages.order.RpmOrder;
import io.intarsia.packages.order.RubyOrder;
import io.intarsia.packages.order.SemanticOrder;
import io.intarsia.packages.order.WindowsOrder;
import java.util.Comparator;
import java.util.Locale;

/**
 * A package manager's version ordering. It is total, even over strings that the manager would
 * reject.
 */
public enum VersionOrder implements Comparator<String> {
  DPKG,
  RPM,
  APK,
  PACMAN,
  PYTHON,
  NODE,
  JAVA,
  RUBY,
  GO,
  OPKG,
  WINDOWS;

  /** The order of a package manager; throws {@link IllegalArgumentException} if it is unknown. */
  public static VersionOrder of(String manager) {
    for (VersionOrder order : values()) {
      if (order.manager().equals(manager)) {
        return order;
      }
    }
    throw new IllegalArgumentException("unknown package manager '" + manager + "'");
  }

  /** Name of the package manager, as in {@link InstalledPackage#manager}. */
  public String manager() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Below 0 if {@code a} is older than {@code b}, 0 if they are the same version. */
  @Override
  public int compare(String a, String b) {
    return switch (this) {
      case DPKG, OPKG -> DebianOrder.compare(a, b);
      case RPM -> RpmOrder.compare(a, b);
      case APK -> ApkOrder.compare(a, b);
      case PACMAN -> PacmanOrder.compare(a, b);
      case PYTHON -> PythonOrder.compare(a, b);
      case NODE, GO -> SemanticOrder.compare(a, b);
      case JAVA -> MavenOrder.compare(a, b);
      case RUBY -> RubyOrder.compare(a, b);
      case WINDOWS -> WindowsOrder.compare(a, b);
    };
  }
}
