package io.intarsia.maintain.backend.vm;

import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Copies host files into a running VM, each only once. The VM cannot ask for any. */
final class Uploads {
  static final String PROGRAMS = "/tools";

  private static final int MODE = 0755;

  private final ImageFiles vm;
  private final Set<Path> present;
  private final Map<Path, Object> versions = new HashMap<>();

  /** The VM already has the files in {@code present}. */
  Uploads(ImageFiles vm, Set<Path> present) {
    this.vm = vm;
    this.present = present;
  }

  /** Copies a program to a path, and its libraries to where the host has them. */
  void program(Path source, Path path) throws IOException {
    if (present.add(path)) {
      file(source, RawText.encode(path), MODE);
      for (Path library : HostFiles.libraries(List.of(source))) {
        if (present.add(library)) {
          file(library, RawText.encode(library), MODE);
        }
      }
    }
  }

  /** Copies the directories and files that are new or have changed, with their times. */
  void tree(Path source, String directory) throws IOException {
    try (Stream<Path> all = Files.walk(source)) {
      for (Path each : all.toList()) {
        String path = directory + "/" + RawText.encode(source.relativize(each));
        Map<String, Object> version =
            Files.readAttributes(each, "unix:mode,ino,size,lastModifiedTime");
        int mode = (Integer) version.getOrDefault("mode", MODE) & 0777;
        if (Files.isDirectory(each)) {
          vm.createDirectories(path.replaceFirst("/$", ""), mode);
        } else if (!version.equals(versions.put(each, version))) {
          file(each, path, mode);
          Instant time = Files.getLastModifiedTime(each).toInstant();
          vm.setModified(path, new FileStatus.Time(time.getEpochSecond(), time.getNano()));
        }
      }
    }
  }

  private void file(Path source, String path, int mode) throws IOException {
    vm.createDirectories(ImageFiles.parent(path), MODE);
    try (ImageFile file =
            vm.open(path, ImageFile.WRITE | ImageFile.CREATE | ImageFile.TRUNCATE, mode);
        OutputStream out = file.output()) {
      Files.copy(source, out);
    }
  }
}
