package io.intarsia.formats.image;

import io.intarsia.bytes.text.ShellQuoting;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** An image depends on files that are missing, or that the caller has not allowed. */
public final class BackingNotAllowedException extends IOException {
  private final String name;

  /** The image stores {@code name}, which resolves to {@code file} for the caller. */
  public BackingNotAllowedException(String image, String name, String file) {
    super(
        image
            + " depends on the external file '"
            + name
            + "'; to allow reading that file, add "
            + options(List.of(file)));
    this.name = name;
  }

  /** Takes the first stored name, all files that must be allowed, and those that are missing. */
  public BackingNotAllowedException(
      String image, String name, List<String> found, List<String> missing) {
    super(
        image
            + " stores parts of its disk in other files."
            + (missing.isEmpty()
                ? ""
                : " These files were not found: "
                    + String.join(" ", missing.stream().map(ShellQuoting::of).toList())
                    + " (copy them next to the image, or specify their directory with --allow-backing).")
            + (found.isEmpty()
                ? ""
                : " To allow reading the files that were found, add " + options(shortened(found))));
    this.name = name;
  }

  /** Replaces three or more files with their directory, if they all share one. */
  private static List<String> shortened(List<String> files) {
    Set<String> folders = new LinkedHashSet<>();
    for (String file : files) {
      folders.add(file.substring(0, Math.max(0, file.lastIndexOf('/'))));
    }
    boolean one = files.size() > 2 && folders.size() == 1 && !folders.contains("");
    return one ? List.copyOf(folders) : files;
  }

  private static String options(List<String> files) {
    return "--allow-backing "
        + String.join(" --allow-backing ", files.stream().map(ShellQuoting::of).toList());
  }

  public String name() {
    return name;
  }
}
