package io.intarsia.maintain.rebase;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds the package manager of a stored system. */
public final class PackageManagers {
  private PackageManagers() {}

  /** Returns apt, dnf, dnf5, yum or zypper; null for any other. */
  public static @Nullable String of(Library library, OpenTrees trees, ImageReference version)
      throws IOException {
    GuestSystem system = GuestSystem.open(library, trees, version, null);
    RpmFrontEnd frontEnd = RpmFrontEnd.of(system.files());
    if (frontEnd != null && system.files().read(DpkgDatabase.STATUS).isBlank()) {
      return frontEnd.name().toLowerCase(Locale.ROOT);
    }
    return system.hasProgram("apt-get") ? "apt" : null;
  }
}
