package io.intarsia.fuse.kernel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds who keeps a mount that was unmounted here. Containers copy the mounts of the host when they
 * start, and a file system goes with its last mount.
 */
public final class MountHolder {
  private static final Path PROCESSES = Path.of("/proc");
  private static final String TABLE = "mountinfo";
  private static final int DEVICE = 2;

  private MountHolder() {}

  /**
   * A process that has something mounted which this process has not, or null.
   *
   * @param source what lists of mounts call it
   */
  public static @Nullable String find(String source) throws IOException {
    Set<String> here = devices(PROCESSES.resolve("self"), source);
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
      for (Path process : processes) {
        if (hasOthers(process, source, here)) {
          String name = Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1);
          return "process " + process.getFileName() + " (" + name.strip() + ")";
        }
      }
    }
    return null;
  }

  private static boolean hasOthers(Path process, String source, Set<String> here) {
    try {
      return !here.containsAll(devices(process, source));
    } catch (IOException e) {
      return false; // it has ended, or belongs to somebody else
    }
  }

  private static Set<String> devices(Path process, String source) throws IOException {
    Set<String> devices = new HashSet<>();
    String table = Files.readString(process.resolve(TABLE), StandardCharsets.ISO_8859_1);
    for (String line : table.split("\n", -1)) {
      if (line.contains(" - fuse.intarsia " + source + " ")) {
        devices.add(line.split(" ", -1)[DEVICE]);
      }
    }
    return devices;
  }
}
