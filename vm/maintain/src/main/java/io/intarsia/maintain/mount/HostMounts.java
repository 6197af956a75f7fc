package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the host has mounted. Asks the kernel's table, never the directories themselves. */
final class HostMounts {
  private static final Path TABLE = Path.of("/proc/self/mountinfo");
  private static final String END_OF_OPTIONS = " - ";
  private static final int DIRECTORY = 4;
  private static final int SOURCE = 1;
  private static final String DEVICES = "/dev/";
  private static final String LOOP = "/dev/loop";

  private HostMounts() {}

  /**
   * Something that is mounted.
   *
   * @param source device, or what else a file system calls its source
   * @param isShared whether other namespaces see what is mounted and unmounted in it
   */
  record Mounted(Path directory, String source, boolean isShared) {

    /** The file that has the file system; null if it is in none. */
    @Nullable Path backingFile() throws IOException {
      if (source.startsWith("/") && !source.startsWith(DEVICES)) {
        return Path.of(source); // as programs without root mount it
      }
      return source.startsWith(LOOP)
          ? LoopDevice.backingFile(source.substring(DEVICES.length()))
          : null;
    }
  }

  /** All that is mounted, in the order in which it was. */
  static List<Mounted> list() throws IOException {
    List<Mounted> mounts = new ArrayList<>();
    String table = new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8);
    for (String line : table.split("\n", -1)) {
      int end = line.indexOf(END_OF_OPTIONS);
      if (end >= 0) {
        String directory = line.split(" ", -1)[DIRECTORY];
        String source = line.substring(end + END_OF_OPTIONS.length()).split(" ", -1)[SOURCE];
        boolean isShared = line.substring(0, end).contains(" shared:");
        mounts.add(new Mounted(Path.of(plain(directory)), plain(source), isShared));
      }
    }
    return mounts;
  }

  /** Undoes how the kernel writes spaces, tabs, line ends and backslashes. */
  private static String plain(String text) {
    return text.replace("\\040", " ")
        .replace("\\011", "\t")
        .replace("\\012", "\n")
        .replace("\\134", "\\");
  }

  /**
   * Unmounts the last thing that was mounted at a directory.
   *
   * @throws LibraryException if it is in use
   */
  static void unmount(Path directory) throws IOException {
    HostProgram.run(unmounting(directory, HostUser.isRoot() ? "umount" : "fusermount3 -u"));
  }

  /**
   * Ends the use of a file system of an image. Other mount namespaces may hold a copy of the mount,
   * which keeps the file system in use: so it takes no more writes first, which makes it clean.
   *
   * @throws LibraryException if it is in use
   */
  static void end(Mounted mounted) throws IOException {
    if (mounted.source().startsWith(LOOP)) {
      HostProgram.run(List.of("mount", "-o", "remount,ro", "--", mounted.directory().toString()));
    }
    unmount(mounted.directory());
  }

  /** Takes the last thing that was mounted at a directory from it, also while it is in use. */
  static void detach(Path directory) throws IOException {
    HostProgram.attempt(unmounting(directory, HostUser.isRoot() ? "umount -l" : "fusermount3 -uz"));
  }

  private static List<String> unmounting(Path directory, String program) {
    List<String> words = new ArrayList<>(List.of(program.split(" ", -1)));
    words.addAll(List.of("--", directory.toString()));
    return words;
  }

  /** The one that a directory lies in. */
  static Mounted around(Path directory) throws IOException {
    return those(mounted -> directory.startsWith(mounted.directory())).stream()
        .max(Comparator.comparingInt(mounted -> mounted.directory().getNameCount()))
        .orElseThrow(() -> new IOException(directory + " is not on a mounted file system"));
  }

  /** What is mounted at a directory and below it, the last one first. */
  static List<Mounted> below(Path directory) throws IOException {
    return those(mounted -> mounted.directory().startsWith(directory));
  }

  /** Those that a condition holds for, the last one first. */
  static List<Mounted> those(Predicate<Mounted> condition) throws IOException {
    return list().stream().filter(condition).toList().reversed();
  }
}
