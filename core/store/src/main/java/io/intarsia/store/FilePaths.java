package io.intarsia.store;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The paths of a {@link StoreFile}: either fixed names, or a pattern. */
record FilePaths(String folder, List<String> names, @Nullable Pattern pattern) {
  static FilePaths named(String... names) {
    return new FilePaths("", List.of(names), null);
  }

  static FilePaths below(String folder) {
    return below(folder, "NAME(/NAME)*");
  }

  /** In the pattern, {@code NAME} stands for any file name. */
  static FilePaths below(String folder, String pattern) {
    String rest = pattern.replace("NAME", "[\\w-][\\w.-]*");
    return new FilePaths(folder, List.of(), Pattern.compile(folder + "(" + rest + ")"));
  }

  /** One service file or, if the name ends with a slash, a folder of them. */
  static FilePaths service(String name) {
    return name.endsWith("/")
        ? below(ServicePaths.FOLDER + name, ServicePaths.FILE_PATTERN)
        : new FilePaths(ServicePaths.FOLDER, List.of(ServicePaths.of(name)), null);
  }

  boolean matches(String path) {
    return pattern == null ? names.contains(path) : pattern.matcher(path).matches();
  }
}
