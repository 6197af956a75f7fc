package io.intarsia.live;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.library.LibraryServices;
import io.intarsia.store.RecordLog;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The keys with which long-running processes have unlocked a store. A rotation stops a process
 * whose key was removed. Specified in docs/internals/formats/encryption.md.
 */
public record KeyUsers(LibraryServices library) {
  private static final long LOCK_DELAY_MILLIS = 60_000;

  /** Announces that this process uses a key, until the result is closed or the process ends. */
  public Closeable announce(int key) throws IOException {
    String name = key + "-" + ProcessHandle.current().pid() + "-" + UUID.randomUUID();

    DirectoryOwner.createDirectories(directory());
    Path file = directory().resolve(name);
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    DirectoryOwner.give(file);
    channel.lock();
    StoreHost host = library.liveRecords().host();
    Coordination.Held lease = host == null ? null : host.use("key/" + name);
    return () -> {
      try (lease;
          channel) {
        Files.deleteIfExists(file);
      }
    };
  }

  /** Names a process that may be using the key; null if there is none. */
  public @Nullable String find(int key) throws IOException {
    Set<String> known = new HashSet<>();
    for (String name : announced()) {
      String[] parts = name.split("-", 3);
      if (parts[0].equals(Integer.toString(key))) {
        return "process " + parts[1];
      }
      known.add(parts[1]);
    }
    StoreHost host = library.liveRecords().host();
    if (host != null
        && host.present().stream().anyMatch(name -> name.startsWith("key/" + key + "-"))) {
      return "a process on another host";
    }
    // Releases up to 0.9.0 announce nothing.
    List<String> older = host == null ? List.of() : host.olderNodes(RecordLog.TAGGED_VERSION);
    if (!older.isEmpty()) {
      return "the node " + older.getFirst();
    }
    LiveDirectory live = new LiveDirectory(library.directory());
    for (long id : live.ids()) {
      Owner owner = LiveLock.owner(live.of(id));
      if (owner != null && !known.contains(Long.toString(owner.pid()))) {
        return owner.toString();
      }
    }
    return null;
  }

  private List<String> announced() throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory(), "*-*-*")) {
      for (Path file : files) {
        if (isLocked(file)) {
          names.add(String.valueOf(file.getFileName()));
        } else if (file.toFile().lastModified() < System.currentTimeMillis() - LOCK_DELAY_MILLIS) {
          Files.deleteIfExists(file); // left by a crash, and not about to be locked
        }
      }
    } catch (NoSuchFileException e) {
      // no process has ever announced a key
    }
    return names;
  }

  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return channel.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (OverlappingFileLockException e) {
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private Path directory() {
    return library.directory().resolve("locks/keys");
  }
}
