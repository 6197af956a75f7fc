package io.intarsia.mirror;

import io.intarsia.bytes.file.HostFileSystem;
import io.intarsia.bytes.file.MountInfo;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.transfer.SpaceLeft;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file systems of this host that hold a destination. There are none for a server or bucket. */
public final class LocalDisks {
  /** Generous, because a slow disk may have gigabytes of cached writes to catch up on. */
  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(30);

  /** rclone's quote character, and the symbols that it turns into control characters. */
  private static final Pattern REENCODED = Pattern.compile("[‛␁-␟␡]");

  private final List<Path> directories;

  /** The device that each directory was on at first. */
  private final Map<Path, Object> devices = new HashMap<>();

  public LocalDisks(List<Path> directories) throws IOException {
    this.directories = directories;
    for (Path directory : directories) {
      Path real = Remote.realPath(directory.toString());
      devices.put(real, device(real));
    }
  }

  private static Object device(Path directory) throws IOException {
    return Files.getAttribute(Remote.existingPart(directory.toAbsolutePath()), "unix:dev");
  }

  boolean isEmpty() {
    return devices.isEmpty();
  }

  void requireUnchangedNames() throws LibraryException {
    for (Path directory : directories) {
      requireUnchangedName(directory);
    }
  }

  /** Throws if rclone would use a directory of another name, as it does with any local encoding. */
  static void requireUnchangedName(Path directory) throws LibraryException {
    Path path = directory.toAbsolutePath().normalize();
    Matcher found = REENCODED.matcher(path.toString());
    if (found.find()) {
      throw new LibraryException(
          "cannot use %s, because rclone changes the character '%s' in a path; use a path without it"
              .formatted(path, found.group()));
    }
  }

  /** rclone writes through a symbolic link to a directory, but does not list what is behind it. */
  void requireNoLinks() throws IOException {
    for (Path directory : directories) {
      for (String folder : StoreFile.mirroredFolders()) {
        // The records are many, and have no folders among them.
        requireNoLinks(directory.resolve(folder), folder.equals(StoreFile.RECORD.folder()) ? 0 : 1);
      }
    }
  }

  private static void requireNoLinks(Path path, int depth) throws IOException {
    if (Files.isSymbolicLink(path) && !Files.isRegularFile(path)) {
      throw new LibraryException(
          "%s is a symbolic link, which rclone does not follow inside a mirror; replace it with a directory or a bind mount that is not shared with the store"
              .formatted(path));
    }
    if (depth > 0 && Files.isDirectory(path)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
        for (Path entry : entries) {
          requireNoLinks(entry, depth - 1);
        }
      }
    }
  }

  /** Whether another directory is on one of these file systems. */
  boolean contain(Path other) throws IOException {
    return devices.containsValue(device(other));
  }

  /** The most that any of them has, because a union uses the others when one is full. */
  SpaceLeft spaceLeft() {
    return devices.keySet().stream()
        .map(directory -> SpaceLeft.in(Remote.existingPart(directory)))
        .max(Comparator.naturalOrder())
        .orElse(SpaceLeft.ENOUGH);
  }

  /** A mount point above the destination that is in fstab and has nothing mounted on it. */
  public @Nullable Path unusedMountPoint(Path fstab) throws IOException {
    if (isEmpty()) {
      return null;
    }
    List<MountInfo> mounts = Files.isReadable(MountInfo.TABLE) ? MountInfo.list() : List.of();
    List<Path> mounted = paths(mounts.stream().map(MountInfo::mountPoint));
    return paths(configuredMountPoints(fstab)).stream()
        .filter(point -> devices.keySet().stream().anyMatch(path -> path.startsWith(point)))
        .filter(point -> mounted.stream().noneMatch(used -> covers(used, point)))
        .findFirst()
        .orElse(null);
  }

  /** Whether a mounted file system is at a mount point, or between it and the destination. */
  private boolean covers(Path mounted, Path point) {
    return mounted.startsWith(point)
        && devices.keySet().stream().anyMatch(path -> path.startsWith(mounted));
  }

  /** Without symbolic links resolved, because that would touch every network file system. */
  private static List<Path> paths(Stream<String> mountPoints) {
    return mountPoints.filter(point -> point.matches("/[ -~]+")).map(Path::of).toList();
  }

  private static Stream<String> configuredMountPoints(Path fstab) throws IOException {
    if (!Files.isReadable(fstab)) {
      return Stream.empty();
    }
    return new String(Files.readAllBytes(fstab), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.strip().split("\\s+", -1))
        .filter(fields -> fields.length > 1 && !fields[0].startsWith("#"))
        .map(fields -> fields[1].replace("\\040", " "));
  }

  /** After a disk is unmounted, rclone would carry on in its mount point. */
  void requireMounted() throws IOException {
    for (Map.Entry<Path, Object> disk : devices.entrySet()) {
      if (!device(disk.getKey()).equals(disk.getValue())) {
        throw new Claim.LostException(
            "the disk of %s was unmounted during the update; mount it and run the command again"
                .formatted(disk.getKey()));
      }
    }
  }

  /** Makes all that was written durable, which rclone never does. */
  void sync() throws IOException {
    for (Path directory : devices.keySet()) {
      FutureTask<Boolean> sync =
          new FutureTask<>(() -> {
            HostFileSystem.sync(Remote.existingPart(directory));
            return true;
          });
      Thread.ofPlatform().daemon().name("sync").start(sync);
      try {
        sync.get(SYNC_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        throw new LibraryException(
            "cannot sync %s; check its disk".formatted(cause.getMessage()), cause);
      } catch (TimeoutException e) {
        throw new LibraryException(
            "cannot sync %s within %s; check its disk"
                .formatted(directory, DurationText.of(SYNC_TIMEOUT)),
            e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while syncing " + directory);
      }
    }
    requireMounted();
  }
}
