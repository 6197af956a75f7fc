package io.intarsia.maintain.rebase;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.rebase.dpkg.DpkgDatabase;
import io.intarsia.maintain.rebase.dpkg.DpkgUpgrade;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.packages.ForeignPackages;
import io.intarsia.maintain.rebase.packages.PackageUpgrade;
import io.intarsia.maintain.rebase.rpm.RpmFrontEnd;
import io.intarsia.maintain.rebase.rpm.RpmSystem;
import io.intarsia.maintain.rebase.rpm.RpmUpgrade;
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

  /** Selects the image's package manager; fails if both sides changed another one's packages. */
  static PackageUpgrade upgrade(ThreeTrees trees, Conflict.@Nullable Resolution preference)
      throws IOException {
    SystemFiles ours = trees.ourFiles();
    RpmFrontEnd frontEnd = RpmFrontEnd.of(ours);
    if (frontEnd != null && ours.read(DpkgDatabase.STATUS).isBlank()) {
      RpmSystem system = RpmSystem.read(ours, trees.ours());
      if (!system.packages().isEmpty()) {
        return new RpmUpgrade(trees, system, frontEnd, preference);
      }
    }
    ForeignPackages.requireMergeable(trees.commonFiles(), ours, trees.theirFiles());
    return new DpkgUpgrade(trees, preference); // has nothing to do in a system without dpkg
  }
}
