package io.intarsia.maintain.rebase.packages;

import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The packages that an image's pins, excludes or zypper locks name. If one of them is kept back,
 * the user has chosen that. A rule for all packages names none.
 */
public record ExcludedPackages(List<String> globs) {
  private static final Pattern RULE =
      Pattern.compile("(?mi)^[ \\t]*(?:Package:|solvable_name:|exclude(?:pkgs)?[ \\t]*=)(.*)$");

  private static final List<String> FILES =
      List.of("/etc/apt/preferences", "/etc/dnf/dnf.conf", "/etc/yum.conf", "/etc/zypp/locks");
  private static final String DIRECTORY = "/etc/apt/preferences.d";

  public static ExcludedPackages of(SystemFiles files) throws IOException {
    List<String> paths = new ArrayList<>(FILES);
    files.children(DIRECTORY).keySet().forEach(name -> paths.add(DIRECTORY + "/" + name));
    List<String> globs = new ArrayList<>();
    for (String path : paths) {
      RULE.matcher(files.read(path))
          .results()
          .forEach(rule -> globs.addAll(List.of(rule.group(1).strip().split("[\\s,]+", -1))));
    }
    globs.removeIf(glob -> glob.replace("*", "").isEmpty());
    return new ExcludedPackages(globs);
  }

  /** The name may end in an architecture, as in {@code libc6:i386}. */
  public boolean contains(String name) {
    String plain = name.split(":", 2)[0];
    return globs.stream().anyMatch(glob -> matches(glob, name) || matches(glob, plain));
  }

  /** Without a regular expression, which an image could make backtrack for hours. */
  private static boolean matches(String glob, String name) {
    String[] parts = glob.split("\\*", -1);
    if (parts.length == 1 || !name.startsWith(parts[0])) {
      return glob.equals(name);
    }
    int end = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], end);
      if (found < 0) {
        return false;
      }
      end = found + parts[i].length();
    }
    return name.substring(end).endsWith(parts[parts.length - 1]);
  }
}
