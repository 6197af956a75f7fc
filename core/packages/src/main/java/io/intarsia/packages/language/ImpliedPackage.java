package io.intarsia.packages.language;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.files.TextFile;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a package after the path of its metadata file, if that file is empty or incomplete. The
 * package has no version, so a scan reports it as not checked.
 */
public final class ImpliedPackage {
  private static final String NODE_NAME = "(?:@[^/]+/)?[^/.@][^/]*";

  /** Where npm, Yarn and pnpm install. A package's other directories hold stubs and test data. */
  private static final String NODE =
      "^(?:/(?!node_modules/|_*fixtures_*/)[^/]+)*+/node_modules/"
          + ("(?:(?:\\.pnpm/)?" + NODE_NAME + "/node_modules/)*")
          + ("(" + NODE_NAME + ")/package\\.json$");

  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout("node", NODE),
          new Layout(
              "python",
              "/(\\w[^/-]*)(?:-[^/]*)?\\.(?:dist-info|egg-info|egg/EGG-INFO)(?:/METADATA|/PKG-INFO)?$"),
          new Layout("ruby", "/(\\w[^/]*?)-\\d+\\.[^/]*\\.gemspec$"),
          new Layout("java", "/([^/]+)/pom\\.properties$"));

  /** The pattern's group is the package's name. */
  private record Layout(String manager, Pattern path) {
    Layout(String manager, String path) {
      this(manager, Pattern.compile(path));
    }
  }

  private ImpliedPackage() {}

  /** One package, or none if the path does not show that one is installed. */
  public static List<InstalledPackage> at(String path) {
    for (Layout layout : LAYOUTS) {
      Matcher name = layout.path.matcher(path);
      if (name.find()) {
        return List.of(InstalledPackage.of(layout.manager, TextFile.value(name.group(1)), ""));
      }
    }
    return List.of();
  }
}
