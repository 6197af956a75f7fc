package io.intarsia.cli.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A row of the report: the gaps that have the same reason, and the packages that they leave out.
 *
 * @param file an unreadable advisory file, or "" if the gaps concern images
 * @param systemPackages their names and versions
 * @param libraries their names, versions and files
 */
record GapRow(
    String file, String reason, List<Gap> gaps, Set<String> systemPackages, Set<String> libraries) {
  /** A distribution without a feed would otherwise fill the screen. */
  private static final int MAX_SHOWN = 10;

  GapRow(String file, String reason) {
    this(file, reason, new ArrayList<>(), new TreeSet<>(), new TreeSet<>());
  }

  List<ImageReference> images() {
    return gaps.stream()
        .filter(gap -> gap.version() != null)
        .map(gap -> new ImageReference(gap.image(), gap.version()))
        .distinct()
        .toList();
  }

  void add(InstalledPackage each) {
    String name = (each.name() + " " + each.version()).strip();
    if (Finding.isSystemPackage(each)) {
      systemPackages.add(name);
    } else {
      libraries.add(name + " in " + each.fullLocation());
    }
  }

  List<String> packages() {
    return Stream.concat(systemPackages.stream(), libraries.stream()).toList();
  }

  List<String> lines(Shortening shortening) {
    List<String> lines = new ArrayList<>();
    lines.add(
        file.isEmpty()
            ? shortening.line("not checked: ", VersionNumbers.byImage(images()), ": " + reason)
            : "not checked: " + file + ": " + reason);
    int shown = shortening.omitsRows() ? MAX_SHOWN : systemPackages.size();
    Stream.concat(libraries.stream(), systemPackages.stream().limit(shown))
        .forEach(each -> lines.add("  " + each));
    if (systemPackages.size() > shown) {
      lines.add("  and " + (systemPackages.size() - shown) + " more, which --json lists");
    }
    return lines;
  }
}
