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

/** A system's dpkg database. */
final class DpkgDatabase {
  static final String STATUS = "/var/lib/dpkg/status";
  static final String INFO = "/var/lib/dpkg/info";

  private static final Set<String> NOT_INSTALLED = Set.of("not-installed", "config-files");

  private final SystemFiles files;

  private final String machine;

  private final Map<String, DpkgPackage> packages = new LinkedHashMap<>();

  /** Packages that were installed automatically, as dependencies. */
  private final Set<String> automatic = new HashSet<>();

  private final Map<String, Diversion> diversions = new HashMap<>();

  /** A diversion; {@code keeper} is the exempt package, or {@code :} for a local diversion. */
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

  /** The local diversions that are new since {@code before}. */
  List<Diversion> newDiversions(DpkgDatabase before) {
    return diversions.values().stream()
        .filter(each -> each.keeper.equals(":") && !before.diversions.containsKey(each.path))
        .toList();
  }

  /** The package name, qualified with the architecture if that is foreign. */
  String key(DpkgPackage of) {
    return of.key(machine);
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

  /** Whether a package has this selection, such as {@code install} or {@code hold}. */
  boolean isWanted(String key, String selection) {
    DpkgPackage found = installed(key);
    return found != null && found.wanted().equals(selection);
  }

  boolean isAutomatic(String key) {
    return automatic.contains(key);
  }

  /** Maps the paths in a package's file list to their actual locations. */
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

  /** A package's control files, such as maintainer scripts, by name. */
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
