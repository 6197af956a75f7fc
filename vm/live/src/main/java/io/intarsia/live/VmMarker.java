package io.intarsia.live;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.intarsia.bytes.DirectoryOwner;
import io.intarsia.bytes.FileTrees;
import io.intarsia.library.Library;
import io.intarsia.library.live.LiveRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Marks a live image as the disk of a running VM. The marker names the VM's private directory,
 * which has its keys and sockets. Other users may be able to write to the store, so a marker counts
 * only if that directory belongs to this user and links back to it.
 */
public final class VmMarker {
  private static final String NAME = "vm";

  private VmMarker() {}

  /** Marks a live image that this process has open, until the result is closed. */
  public static Closeable create(Library library, String name, Path vmDirectory)
      throws IOException {
    Path live = directory(library, library.liveRecords().find(name));
    Path marker = live.resolve(NAME);
    Files.deleteIfExists(marker);
    DirectoryOwner.give(Files.writeString(marker, vmDirectory.toString()));
    Files.createSymbolicLink(backLink(vmDirectory, live), live.toAbsolutePath());
    return () -> Files.deleteIfExists(marker);
  }

  /** The directory of the VM that this user runs on a live image; null if there is none. */
  public static @Nullable Path find(Library library, String name) throws IOException {
    Path live = directory(library, library.liveRecords().find(name));
    return isRunning(live) ? vmDirectory(live) : null;
  }

  /** Whether any user runs a VM on a live image. */
  public static boolean isRunning(Library library, String name) throws IOException {
    return isRunning(directory(library, library.liveRecords().find(name)));
  }

  static boolean isRunning(Path live) throws IOException {
    return Files.exists(live.resolve(NAME)) && LiveLock.isTaken(live);
  }

  /** Deletes the keys and sockets of VMs that were killed. Best effort. */
  public static void deleteAbandoned(Path store) {
    Path root = new LiveDirectory(store).root();
    if (!Files.isDirectory(root)) {
      return;
    }
    try (DirectoryStream<Path> all = Files.newDirectoryStream(root)) {
      for (Path live : all) {
        if (Files.exists(live.resolve(NAME)) && !LiveLock.isTaken(live)) {
          delete(live);
        }
      }
    } catch (IOException e) {
      // The store is read-only, or another process was faster.
    }
  }

  private static void delete(Path live) throws IOException {
    try (LiveLock _ = LiveLock.take(live, String.valueOf(live.getFileName()))) {
      Path vmDirectory = vmDirectory(live);
      if (vmDirectory != null) {
        FileTrees.delete(vmDirectory);
      }
      Files.deleteIfExists(live.resolve(CommitSocket.NAME));
      Files.deleteIfExists(live.resolve(NAME));
    }
  }

  private static @Nullable Path vmDirectory(Path live) throws IOException {
    try {
      Path named = Path.of(Files.readString(live.resolve(NAME)));
      Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
      Path link = backLink(named, live);
      boolean isOurs =
          user.equals(Files.getAttribute(named, "unix:uid", NOFOLLOW_LINKS))
              && user.equals(Files.getAttribute(link, "unix:uid", NOFOLLOW_LINKS))
              && Files.isSameFile(link, live);
      return isOurs ? named : null;
    } catch (NoSuchFileException | AccessDeniedException | InvalidPathException e) {
      return null;
    }
  }

  private static Path backLink(Path vmDirectory, Path live) {
    return vmDirectory.resolve("live-image-" + live.getFileName());
  }

  private static Path directory(Library library, LiveRecord live) {
    return new LiveDirectory(library.directory()).of(live);
  }
}
