package io.intarsia.library.guest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The enabled mount units of systemd, as the fstab entries that would have the same effect. */
public final class MountUnits {
  private static final String LOCAL = "/etc/systemd/system/";
  private static final String PACKAGED = "/usr/lib/systemd/system/";

  /** In the order of their precedence. */
  private static final List<String> DIRECTORIES =
      List.of(LOCAL, "/usr/local/lib/systemd/system/", PACKAGED, "/lib/systemd/system/");

  private static final int MAX_UNITS = 1000;

  /** Snaps are not examined. */
  private static final Pattern SNAP = Pattern.compile("(/var|/var/lib/snapd)?/snap/.*");

  /** A system's root file system. Links are followed, and a missing path is empty. */
  public interface Root {
    List<String> list(String directory) throws IOException;

    String text(String file) throws IOException;
  }

  private MountUnits() {}

  /** The entries of fstab, followed by the units for other mount points. */
  public static List<Fstab.Line> withFstab(Root root) throws IOException {
    List<Fstab.Line> lines = new ArrayList<>(Fstab.read(root.text("/etc/fstab")));
    for (Fstab.Line unit : read(root)) {
      if (lines.stream().noneMatch(line -> line.directory().equals(unit.directory()))) {
        lines.add(unit);
      }
    }
    return lines;
  }

  static List<Fstab.Line> read(Root root) throws IOException {
    List<Fstab.Line> lines = new ArrayList<>();
    List<String> local = root.list(LOCAL);
    for (String name : enabled(root, local)) {
      String unit = text(root, name, local);
      String directory = value(unit, "Where");
      if (!SNAP.matcher(directory).matches()) {
        lines.addAll(
            Fstab.entry(
                value(unit, "What"), directory, value(unit, "Type"), value(unit, "Options")));
      }
    }
    return lines;
  }

  private static List<String> enabled(Root root, List<String> local) throws IOException {
    Set<String> names = new TreeSet<>();
    for (String name : local) {
      if (name.endsWith(".wants") || name.endsWith(".requires")) {
        names.addAll(root.list(LOCAL + name));
      }
    }
    if (!local.isEmpty()) {
      names.addAll(root.list(PACKAGED + "local-fs.target.wants"));
    }
    return names.stream()
        .map(name -> name.replace(".automount", ".mount"))
        .filter(name -> name.endsWith(".mount"))
        .distinct()
        .limit(MAX_UNITS)
        .toList();
  }

  /** A unit with its drop-ins; empty if it is masked. */
  private static String text(Root root, String name, List<String> local) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String directory : local.contains(name) ? List.of(LOCAL) : DIRECTORIES) {
      if (text.isEmpty()) {
        text.append(root.text(directory + name));
      }
    }
    if (!text.isEmpty() && local.contains(name + ".d")) {
      for (String dropIn : new TreeSet<>(root.list(LOCAL + name + ".d"))) {
        if (dropIn.endsWith(".conf") && text.length() < Fstab.MAX_BYTES) {
          text.append('\n').append(root.text(LOCAL + name + ".d/" + dropIn));
        }
      }
    }
    return text.toString();
  }

  /** The last assignment counts. */
  private static String value(String unit, String key) {
    return Pattern.compile("(?m)^[ \\t]*" + key + "[ \\t]*=(.*)")
        .matcher(unit)
        .results()
        .map(line -> line.group(1).strip())
        .reduce("", (_, last) -> last);
  }
}
