package io.intarsia.live;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.LibraryServices;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Marks a live image as the disk of a running VM. The marker names the VM's private directory,
 * which has its keys and sockets. Other users may be able to write to the store, so a marker counts
 * only if that directory belongs to this user and links back to it.
 */
public final class VmMarker implements Closeable {
  private static final String NAME = "vm";

  /** What a VM is doing. */
  public enum State {
    BOOTING,
    RUNNING,
    PAUSED,
    STOPPING;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    private Path file(Path live) {
      return live.resolve(NAME + "." + text());
    }
  }

  private final Path live;
  private State state = State.BOOTING;
  private boolean closed;

  private VmMarker(Path live) {
    this.live = live;
  }

  /** Marks a live image that this process has open, until the result is closed. */
  public static VmMarker create(LibraryServices library, String name, Path vmDirectory)
      throws IOException {
    Path live = directory(library, name);
    deleteFiles(live);
    DirectoryOwner.give(Files.createFile(State.BOOTING.file(live)));
    DirectoryOwner.give(Files.writeString(live.resolve(NAME), vmDirectory.toString()));
    Files.createSymbolicLink(backLink(vmDirectory, live), live.toAbsolutePath());
    return new VmMarker(live);
  }

  /** The state is a file's name, because a VM is paused when no data can be written. */
  public synchronized void setState(State next) {
    if (closed) {
      return;
    }
    try {
      Files.move(state.file(live), next.file(live), StandardCopyOption.ATOMIC_MOVE);
      state = next;
    } catch (IOException e) {
      DebugLog.ignored("cannot record the VM's state", e);
      // Listings keep showing the previous state.
    }
  }

  /** The VMs of earlier releases have no state file. */
  static State state(Path live) {
    return Stream.of(State.values())
        .filter(each -> Files.exists(each.file(live)))
        .findFirst()
        .orElse(State.RUNNING);
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    deleteFiles(live);
  }

  private static void deleteFiles(Path live) throws IOException {
    Files.deleteIfExists(live.resolve(NAME));
    for (State each : State.values()) {
      Files.deleteIfExists(each.file(live));
    }
  }

  /** The directory of the VM that this user runs on a live image; null if there is none. */
  public static @Nullable Path find(LibraryServices library, String name) throws IOException {
    Path live = directory(library, name);
    return isRunning(live) ? vmDirectory(live) : null;
  }

  /** Whether any user runs a VM on a live image. */
  public static boolean isRunning(LibraryServices library, String name) throws IOException {
    return isRunning(directory(library, name));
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
      deleteFiles(live);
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

  /** The directory of a live image, which has its marker and its {@link VmOptionsFile}. */
  public static Path directory(LibraryServices library, String name) throws IOException {
    return new LiveDirectory(library.directory()).of(library.liveRecords().find(name));
  }
}
