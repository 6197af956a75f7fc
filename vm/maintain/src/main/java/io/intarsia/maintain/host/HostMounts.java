package io.intarsia.maintain.host;

import io.intarsia.bytes.file.MountInfo;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The host's mounts, read from the kernel's table without touching the directories. */
public final class HostMounts {
  private static final String DEVICES = "/dev/";
  private static final String LOOP = "/dev/loop";

  private HostMounts() {}

  /** A mount; {@code isShared} means that mount events propagate to other namespaces. */
  public record Mounted(Path directory, String source, String type, boolean isShared) {

    /** The file that contains the file system; null if it is not backed by a file. */
    public @Nullable Path backingFile() throws IOException {
      return source.startsWith(LOOP)
          ? LoopDevice.backingFile(source.substring(DEVICES.length()))
          : null;
    }
  }

  /** All mounts, oldest first. */
  public static List<Mounted> list() throws IOException {
    return MountInfo.list().stream()
        .map(each ->
            new Mounted(Path.of(each.mountPoint()), each.source(), each.type(), each.isShared()))
        .toList();
  }

  /** Unmounts the topmost mount; throws {@link LibraryException} if it is busy. */
  public static void unmount(Path directory) throws IOException {
    HostProgram.run(unmountCommand(directory, HostUser.isRoot() ? "umount" : "fusermount3 -u"));
  }

  /** Lazily unmounts the topmost mount, even if it is busy. */
  public static void detach(Path directory) throws IOException {
    HostProgram.attempt(
        unmountCommand(directory, HostUser.isRoot() ? "umount -l" : "fusermount3 -uz"));
  }

  private static List<String> unmountCommand(Path directory, String program) {
    List<String> command = new ArrayList<>(List.of(program.split(" ", -1)));
    command.addAll(List.of("--", directory.toString()));
    return command;
  }

  /** The mount that contains a directory. */
  static Mounted containing(Path directory) throws IOException {
    return matching(mounted -> directory.startsWith(mounted.directory())).stream()
        .max(Comparator.comparingInt(mounted -> mounted.directory().getNameCount()))
        .orElseThrow(() -> new IOException(directory + " is not on a mounted file system"));
  }

  /** The mounts at and below a directory, newest first. */
  public static List<Mounted> below(Path directory) throws IOException {
    return matching(mounted -> mounted.directory().startsWith(directory));
  }

  /** The matching mounts, newest first. */
  static List<Mounted> matching(Predicate<Mounted> condition) throws IOException {
    return list().stream().filter(condition).toList().reversed();
  }
}
