package io.intarsia.maintain.rebase.packages;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** A package change; {@code from} is null for an installation and {@code to} for a removal. */
public record PackageChange(
    String name, @Nullable String from, @Nullable String to, boolean isDowngrade) {
  public enum Kind {
    UPGRADED,
    INSTALLED,
    DOWNGRADED,
    /** Replaced with another build of the same version. */
    REINSTALLED,
    REMOVED
  }

  public PackageChange(String name, @Nullable String from, @Nullable String to) {
    this(name, from, to, false);
  }

  public static PackageChange of(
      String name, @Nullable String from, @Nullable String to, Comparator<String> order) {
    return new PackageChange(
        name, from, to, from != null && to != null && order.compare(to, from) < 0);
  }

  public Kind kind() {
    if (from == null || to == null) {
      return to == null ? Kind.REMOVED : Kind.INSTALLED;
    }
    if (from.equals(to)) {
      return Kind.REINSTALLED;
    }
    return isDowngrade ? Kind.DOWNGRADED : Kind.UPGRADED;
  }
}
