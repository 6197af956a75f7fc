package io.intarsia.store;

import java.util.regex.Pattern;

/** The paths of service files and of their spare copies: see docs/internals/formats/service.md. */
public final class ServicePaths {
  public static final String FOLDER = "service/";
  static final String FILE_PATTERN = "[a-zA-Z0-9-]+\\.json";

  private static final String SUFFIX = ".json";
  private static final String COPIES = FOLDER + "copies/";

  /** Earlier releases mirror only one level of folders. */
  private static final String FOLDER_COPIES = FOLDER + "copies-";

  private static final Pattern PATH = Pattern.compile(FOLDER + "([a-zA-Z0-9-]+/)?" + FILE_PATTERN);

  private ServicePaths() {}

  /** The path for a name such as {@code accounts} or {@code jobs/17}. */
  public static String of(String name) {
    String path = FOLDER + name + SUFFIX;
    if (!matches(path)) {
      throw new IllegalArgumentException("invalid file name '" + name + "'");
    }
    return path;
  }

  public static String nameOf(String path) {
    return path.substring(FOLDER.length(), path.length() - SUFFIX.length());
  }

  public static boolean matches(String path) {
    return path.startsWith(FOLDER) && PATH.matcher(path).matches();
  }

  /** The path of a file's spare copy, or the folder that holds the copies of a folder. */
  public static String copyOf(String path) {
    return (isInFolder(path) ? FOLDER_COPIES : COPIES) + path.substring(FOLDER.length());
  }

  /** The inverse of {@link #copyOf}; any other path is returned unchanged. */
  public static String originalOf(String path) {
    return isCopy(path) ? FOLDER + path.substring(COPIES.length()) : path;
  }

  static boolean isCopy(String path) {
    return (path.startsWith(COPIES) || (path.startsWith(FOLDER_COPIES) && isInFolder(path)))
        && matches(FOLDER + path.substring(COPIES.length()));
  }

  private static boolean isInFolder(String path) {
    return path.indexOf('/', FOLDER.length()) >= 0;
  }
}
