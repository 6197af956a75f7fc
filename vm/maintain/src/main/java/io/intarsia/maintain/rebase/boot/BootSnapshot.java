package io.intarsia.maintain.rebase.boot;

import io.intarsia.maintain.mount.GuestPath;
import io.intarsia.maintain.rebase.files.BootFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files in the boot directories of a mounted system, to tell later which were written. */
record BootSnapshot(Path root, SortedMap<String, Stamp> files) {
  private static final int MAX_DEPTH = 8;

  record Stamp(FileTime modified, long sizeBytes) {}

  static BootSnapshot of(Path root) throws IOException {
    SortedMap<String, Stamp> files = new TreeMap<>();
    for (String name : List.of("/", "/boot", "/efi")) {
      Path directory = GuestPath.directory(root, name);
      if (directory != null) {
        try (Stream<Path> paths = Files.walk(directory, name.equals("/") ? 1 : MAX_DEPTH)) {
          for (Path path : paths.toList()) {
            BasicFileAttributes file =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!file.isDirectory()) {
              files.put(
                  "/" + root.relativize(path), new Stamp(file.lastModifiedTime(), file.size()));
            }
          }
        }
      }
    }
    return new BootSnapshot(root, files);
  }

  /** The files that were created or changed since this snapshot. */
  Set<String> written() throws IOException {
    SortedMap<String, Stamp> now = of(root).files;
    now.entrySet().removeIf(each -> each.getValue().equals(files.get(each.getKey())));
    return now.keySet();
  }

  List<String> ofKind(BootFile kind) {
    return files.keySet().stream().filter(path -> BootFile.of(path) == kind).toList();
  }
}
