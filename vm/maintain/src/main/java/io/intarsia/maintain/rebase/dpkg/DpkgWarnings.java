package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.packages.PackageChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Warns about packages that an upgrade installed incompletely. */
final class DpkgWarnings {
  private DpkgWarnings() {}

  static List<String> of(PackageChoice choice, ThreeTrees trees, List<PackageChange> changes)
      throws IOException {
    Set<String> incomplete = new TreeSet<>();
    for (PackageChange each : changes) {
      DpkgPackage their = choice.theirs().installed(each.name());
      if (their != null && their.version().equals(each.to()) && lacksFiles(choice, trees, their)) {
        incomplete.add(each.name());
      }
    }
    List<String> notes = new ArrayList<>();
    if (!incomplete.isEmpty()) {
      notes.add(
          "these packages are incomplete because the base image lacks some of their files, usually"
              + " due to dpkg's path-exclude; restore the files with 'apt-get install --reinstall':"
              + " "
              + String.join(", ", incomplete));
    }
    return notes;
  }

  /** Whether the base lists a file of the package that only the image has. */
  private static boolean lacksFiles(PackageChoice choice, ThreeTrees trees, DpkgPackage their)
      throws IOException {
    Map<String, String> conffiles = their.conffiles();
    for (Map.Entry<String, String> location : choice.theirs().fileLocations(their).entrySet()) {
      if (trees.theirFiles().find(location.getValue()) == null
          && trees.ourFiles().find(location.getValue()) != null
          && !conffiles.containsKey(location.getKey())
          && !their.isObsolete(location.getKey())) {
        return true;
      }
    }
    return false;
  }
}
