package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds who still holds an unmounted file system, such as a container that copied the mount. */
public final class MountHolder {
  private static final Path PROCESSES = Path.of("/proc");
  private static final String TABLE = "mountinfo";

  private MountHolder() {}

  /** A process that still has {@code source} mounted when this one does not, or null. */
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
      return false; // it has ended, or belongs to another user
    }
  }

  private static Set<String> devices(Path process, String source) throws IOException {
    Set<String> devices = new HashSet<>();
    for (MountInfo mount : MountInfo.read(process.resolve(TABLE))) {
      if (mount.type().equals(MountTable.TYPE) && mount.source().equals(source)) {
        devices.add(mount.device());
      }
    }
    return devices;
  }
}
