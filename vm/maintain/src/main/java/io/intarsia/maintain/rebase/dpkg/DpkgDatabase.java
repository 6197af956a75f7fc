package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.PackageBuild;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A system's dpkg database. */
public final class DpkgDatabase {
  public static final String STATUS = "/var/lib/dpkg/status";
  static final String INFO = "/var/lib/dpkg/info";

  private static final Set<String> NOT_INSTALLED = Set.of("not-installed", "config-files");

  private final SystemFiles files;

  private final String nativeArchitecture;

  private final Map<String, DpkgPackage> packages = new LinkedHashMap<>();

  /** Packages that were installed automatically, as dependencies. */
  private final Set<String> automatic = new HashSet<>();

  private final Map<String, Diversion> diversions = new HashMap<>();

  /**
   * A diversion; {@code exemptPackage} is the exempt package, or {@code :} for a local diversion.
   */
  record Diversion(String path, String to, String exemptPackage) {}

  DpkgDatabase(SystemFiles files) throws IOException {
    this.files = files;
    List<Stanza> records = Stanza.all(files.read(STATUS));
    String found = "";
    for (Stanza record : records) {
      found = record.get("Package").equals("dpkg") ? record.get("Architecture") : found;
    }
    this.nativeArchitecture = found;
    for (Stanza record : records) {
      DpkgPackage each = new DpkgPackage(record);
      packages.put(key(each), each);
    }
    for (Stanza record : Stanza.all(files.read("/var/lib/apt/extended_states"))) {
      if (record.get("Auto-Installed").equals("1")) {
        automatic.add(key(new DpkgPackage(record)));
      }
    }
    String[] lines = files.read("/var/lib/dpkg/diversions").split("\n", -1);
    for (int i = 0; i + 2 < lines.length; i += 3) {
      divert(new Diversion(lines[i], lines[i + 1], lines[i + 2]));
    }
  }

  /** Records a diversion that is about to be applied. */
  void divert(Diversion diversion) {
    diversions.put(diversion.path, diversion);
  }

  /** The local diversions that are new since {@code before}. */
  List<Diversion> newDiversions(DpkgDatabase before) {
    return diversions.values().stream()
        .filter(each -> each.exemptPackage.equals(":") && !before.diversions.containsKey(each.path))
        .toList();
  }

  /** The package name, qualified with the architecture if that is foreign. */
  String key(DpkgPackage pkg) {
    return pkg.key(nativeArchitecture);
  }

  /** All known packages, installed or not, by {@link #key}. */
  Map<String, DpkgPackage> packages() {
    return packages;
  }

  /** An installed package, or null. */
  @Nullable DpkgPackage installed(String key) {
    DpkgPackage found = packages.get(key);
    return found == null || NOT_INSTALLED.contains(found.state()) ? null : found;
  }

  /** The build of an installed package, or null. */
  @Nullable PackageBuild build(String key) throws IOException {
    DpkgPackage pkg = installed(key);
    if (pkg == null) {
      return null;
    }
    String sums = md5sums(pkg);
    return new PackageBuild(
        pkg.version(), "", pkg.header(), sums.isEmpty() ? "" : DpkgFiles.md5(sums));
  }

  String md5sums(DpkgPackage pkg) throws IOException {
    return files.read(INFO + "/" + infoFilePrefix(pkg) + ".md5sums");
  }

  /** Whether a package has this selection, such as {@code install} or {@code hold}. */
  boolean hasSelection(String key, String selection) {
    DpkgPackage found = installed(key);
    return found != null && found.selection().equals(selection);
  }

  boolean isAutomatic(String key) {
    return automatic.contains(key);
  }

  /** The path of a package's file list. */
  String fileList(DpkgPackage pkg) throws IOException {
    return INFO + "/" + infoFilePrefix(pkg) + ".list";
  }

  /** The paths in a package's file list whose files were deleted or never unpacked. */
  List<String> missingFiles(DpkgPackage pkg) throws IOException {
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, String> location : fileLocations(pkg).entrySet()) {
      if (files.find(location.getValue()) == null && !pkg.isObsolete(location.getKey())) {
        missing.add(location.getKey());
      }
    }
    return missing;
  }

  /** Maps the paths in a package's file list to their actual locations. */
  Map<String, String> fileLocations(DpkgPackage pkg) throws IOException {
    Map<String, String> fileLocations = new LinkedHashMap<>();
    for (String path : files.read(fileList(pkg)).split("\n", -1)) {
      if (path.startsWith("/") && path.length() > 2) {
        Diversion diversion = diversions.get(path);
        fileLocations.put(
            path,
            files.resolveParent(
                diversion == null || diversion.exemptPackage.equals(pkg.name())
                    ? path
                    : diversion.to));
      }
    }
    return fileLocations;
  }

  /** A package's control files, such as maintainer scripts, by name. */
  Map<String, String> scripts(DpkgPackage pkg) throws IOException {
    String prefix = infoFilePrefix(pkg) + ".";
    Map<String, String> scripts = new TreeMap<>();
    for (String file : files.children(INFO).keySet()) {
      if (file.startsWith(prefix) && file.indexOf('.', prefix.length()) < 0) {
        scripts.put(file.substring(prefix.length()), INFO + "/" + file);
      }
    }
    return scripts;
  }

  private String infoFilePrefix(DpkgPackage pkg) throws IOException {
    String qualified = pkg.name() + ":" + pkg.architecture();
    return files.children(INFO).containsKey(qualified + ".list") ? qualified : pkg.name();
  }
}
