package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds who still holds an unmounted file system, such as a container that copied the mount. */
final class MountHolder {
  private static final Path PROCESSES = Path.of("/proc");

  private MountHolder() {}

  /** Describes a process that has a wanted mount of {@code source}, or returns null. */
  static @Nullable String find(String source, Predicate<MountInfo> isWanted) throws IOException {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
      for (Path process : processes) {
        String holder = describe(process, source, isWanted);
        if (holder != null) {
          return holder;
        }
      }
    }
    return null;
  }

  private static @Nullable String describe(
      Path process, String source, Predicate<MountInfo> isWanted) {
    try {
      if (MountTable.withSource(process.resolve("mountinfo"), source).stream()
          .noneMatch(isWanted)) {
        return null;
      }
      String name = Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1);
      return "process " + process.getFileName() + " (" + name.strip() + ")";
    } catch (IOException e) {
      return null; // it has ended, or belongs to another user
    }
  }
}
