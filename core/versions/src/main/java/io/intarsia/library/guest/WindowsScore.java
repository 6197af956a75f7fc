package io.intarsia.library.guest;

import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.PathWalk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Distinguishes a Windows installation from look-alikes, such as a recovery system or copied
 * directories.
 */
final class WindowsScore {
  /** Windows NT and 2000 use the second one. */
  private static final List<String> DIRECTORIES = List.of("/Windows/System32", "/WINNT/System32");

  private static final List<String> IN_DIRECTORY =
      List.of("/ntoskrnl.exe", "/config/SYSTEM", "/config/SOFTWARE");

  private static final List<String> IN_ROOT = List.of("/Users", "/Program Files", "/pagefile.sys");

  private WindowsScore() {}

  /** Whether it has enough of the kernel and the registry to be more than copied directories. */
  static boolean isInstalled(ObjectSource objects, FileSystemManifest fs) throws IOException {
    for (String directory : DIRECTORIES) {
      if (count(objects, fs, directory, IN_DIRECTORY) > 1) {
        return true;
      }
    }
    return false;
  }

  /** A score that grows with the number of Windows components found; 0 if there is no Windows. */
  static int count(ObjectSource objects, FileSystemManifest fs) throws IOException {
    for (String directory : DIRECTORIES) {
      if (count(objects, fs, directory, List.of("")) > 0) {
        return 1
            + 2 * count(objects, fs, directory, IN_DIRECTORY)
            + count(objects, fs, "", IN_ROOT);
      }
    }
    return 0;
  }

  private static int count(
      ObjectSource objects, FileSystemManifest fs, String directory, List<String> names)
      throws IOException {
    int count = 0;
    for (String name : names) {
      byte[] path = (directory + name).getBytes(StandardCharsets.UTF_8);
      count += PathWalk.findIn(objects, fs, path, false) == null ? 0 : 1;
    }
    return count;
  }
}
