package io.intarsia.maintain.rebase;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What dpkg has written down of the packages of a system. */
final class DpkgDatabase {
  static final String STATUS = "/var/lib/dpkg/status";
  static final String INFO = "/var/lib/dpkg/info";

  private static final Set<String> NOT_INSTALLED = Set.of("not-installed", "config-files");

  private final SystemFiles files;

  /** The architecture of the system. */
  private final String machine;

  private final Map<String, DpkgPackage> packages = new LinkedHashMap<>();

  /** Packages that are there because others need them. */
  private final Set<String> automatic = new HashSet<>();

  private final Map<String, Diversion> diversions = new HashMap<>();

  /**
   * Another place for a path of packages.
   *
   * @param keeper the package that keeps the path, or {@code :} for the owner of the system
   */
  record Diversion(String path, String to, String keeper) {}

  DpkgDatabase(SystemFiles files) throws IOException {
    this.files = files;
    List<Stanza> records = Stanza.all(files.read(STATUS));
    String found = "";
    for (Stanza record : records) {
      found = record.get("Package").equals("dpkg") ? record.get("Architecture") : found;
    }
    this.machine = found;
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

  /** Takes a diversion into account that is going to be made. */
  void divert(Diversion diversion) {
    diversions.put(diversion.path, diversion);
  }

  /** What the owner diverted here, and nobody there. */
  List<Diversion> newDiversions(DpkgDatabase before) {
    return diversions.values().stream()
        .filter(each -> each.keeper.equals(":") && !before.diversions.containsKey(each.path))
        .toList();
  }

  /** What a system can have once: the name, for other machines' packages with the architecture. */
  String key(DpkgPackage of) {
    return of.key(machine);
  }

  /** All packages that it knows, installed or not, by a name that one version has. */
  Map<String, DpkgPackage> packages() {
    return packages;
  }

  /** An installed package, or null. */
  @Nullable DpkgPackage installed(String key) {
    DpkgPackage found = packages.get(key);
    return found == null || NOT_INSTALLED.contains(found.state()) ? null : found;
  }

  /** Whether the owner wants this for a package: {@code install}, {@code hold} ... */
  boolean isWanted(String key, String selection) {
    DpkgPackage found = installed(key);
    return found != null && found.wanted().equals(selection);
  }

  /** Whether a package is there because others need it. */
  boolean isAutomatic(String key) {
    return automatic.contains(key);
  }

  /** The files and directories of a package, as it names them, and where they really are. */
  Map<String, String> places(DpkgPackage of) throws IOException {
    Map<String, String> places = new LinkedHashMap<>();
    for (String path : files.read(INFO + "/" + base(of) + ".list").split("\n", -1)) {
      if (path.startsWith("/") && path.length() > 2) {
        Diversion diversion = diversions.get(path);
        places.put(
            path,
            files.real(
                diversion == null || diversion.keeper.equals(of.name()) ? path : diversion.to));
      }
    }
    return places;
  }

  /** What dpkg keeps of a package, such as its scripts, by the names that they have in it. */
  Map<String, String> scripts(DpkgPackage of) throws IOException {
    String prefix = base(of) + ".";
    Map<String, String> scripts = new TreeMap<>();
    for (String file : files.children(INFO).keySet()) {
      if (file.startsWith(prefix) && file.indexOf('.', prefix.length()) < 0) {
        scripts.put(file.substring(prefix.length()), INFO + "/" + file);
      }
    }
    return scripts;
  }

  private String base(DpkgPackage of) throws IOException {
    String long_ = of.name() + ":" + of.architecture();
    return files.children(INFO).containsKey(long_ + ".list") ? long_ : of.name();
  }
}
