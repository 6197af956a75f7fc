package io.intarsia.maintain.backend.kernel;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.HostProgram.Outcome;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.host.HostCommand;
import io.intarsia.maintain.host.HostMounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A FAT file system on a host whose kernel has no driver for it: a tmpfs with its files, which
 * mtools reads and writes back. Unchanged files keep their place on the disk.
 */
final class FatCopy {
  /** The copy takes memory. An EFI system partition is much smaller. */
  private static final long MAX_BYTES = 4L << 30;

  private static final Object DIRECTORY = new Object();

  private final Path image;
  private final Path directory;

  /** The attributes that tell whether a file has changed since it was last copied. */
  private NavigableMap<String, Object> saved = new TreeMap<>();

  private FatCopy(Path image, Path directory) {
    this.image = image;
    this.directory = directory;
  }

  static boolean isPossibleFor(Part part) throws IOException {
    return part.fileSystem().type().equals("vfat") && part.length() <= MAX_BYTES;
  }

  /** Boot loaders take the {@code source} of the mount for its device. */
  static FatCopy mount(Path image, String source, Path directory) throws IOException {
    HostPackage.MTOOLS.require("mcopy");
    String options = "nodev,nosuid,mode=755,size=" + Files.size(image);
    HostProgram.run(
        List.of("mount", "-t", "tmpfs", "-o", options, "--", source, directory.toString()));
    FatCopy copy = new FatCopy(image, directory);
    // The names in a crafted FAT directory can lead out of the copy.
    Outcome names = HostProgram.attempt(copy.mtools("mdir", "-/", "-ab", "::"));
    List<String> extract = copy.mtools("mcopy", "-snmQ", "::", ".");
    if (names.output().contains("/../") || !new HostCommand(directory, extract).succeeds()) {
      HostMounts.unmount(directory);
      throw new LibraryException("mcopy cannot read its FAT file system");
    }
    copy.saved = copy.list();
    return copy;
  }

  /** Writes the changes since the last call to the disk. */
  void save() throws IOException {
    NavigableMap<String, Object> now = list();
    for (Map.Entry<String, Object> old : saved.descendingMap().entrySet()) {
      if (!old.getValue().equals(now.get(old.getKey()))) {
        HostProgram.run(mtools("mdeltree", "::/" + old.getKey().replace("[", "[[]")));
      }
    }
    for (Map.Entry<String, Object> file : now.entrySet()) {
      String name = file.getKey();
      if (file.getValue().equals(saved.get(name))) {
        continue;
      }
      if (!file.getValue().equals(DIRECTORY)) {
        HostProgram.run(mtools("mcopy", "-omQ", directory.resolve(name).toString(), "::/" + name));
      } else if (HostProgram.attempt(mtools("mdir", "::/" + name)).status() != 0) {
        HostProgram.run(mtools("mmd", "-Ds", "::/" + name)); // FAT ignores the case of names
      }
    }
    saved = now;
  }

  private NavigableMap<String, Object> list() throws IOException {
    NavigableMap<String, Object> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.skip(1).toList()) {
        String name = directory.relativize(path).toString();
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
          files.put(name, DIRECTORY);
        } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
          files.put(name, Files.readAttributes(path, "unix:ctime,ino,size"));
        } else {
          throw new LibraryException("FAT cannot store the link or special file " + name);
        }
      }
    }
    return files;
  }

  private List<String> mtools(String program, String... arguments) {
    return Stream.concat(
            Stream.of(
                "env",
                "MTOOLS_SKIP_CHECK=1",
                "LC_ALL=C.UTF-8",
                "TZ=UTC",
                program,
                "-i",
                image.toString()),
            Stream.of(arguments))
        .toList();
  }
}
