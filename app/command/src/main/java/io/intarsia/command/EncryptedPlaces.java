package io.intarsia.command;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreSettingsFile;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Remembers the directories in which this user has seen an encrypted store. A plain store there is
 * usually an old one, under the mount point of a disk that is missing.
 */
record EncryptedPlaces(Intarsia program) {
  /** Remembers an encrypted store, and refuses a plain one in its place. */
  void check(StoreBackend location, Path store) throws IOException {
    if (Files.exists(store.resolve(StoreFile.KEYS.names().getFirst())) && Store.exists(store)) {
      remember(store);
    } else if (contains(store)
        && Store.exists(store)
        && !StoreKeys.exist(location)
        && !StoreSettingsFile.read(location.blobs(), Store.header(location)).acceptsDecrypted()) {
      throw new LibraryException(
          ("the store in %s is not encrypted, but an encrypted one was there before; mount its"
                  + " disk. If you have replaced it on purpose, run 'intarsia --store %s config"
                  + " accept.decrypted on'")
              .formatted(store, ShellQuoting.of(List.of(store.toString()))));
    }
  }

  boolean contains(Path store) {
    return Files.isDirectory(directory()) && files(store).stream().anyMatch(Files::exists);
  }

  void remember(Path store) {
    try {
      for (Path file : files(store)) {
        if (Files.notExists(file)) {
          Files.createDirectories(directory());
          Files.writeString(file, store + "\n");
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot remember an encrypted store", e); // a service may have no home
    }
  }

  private Path directory() {
    return program.userDirectory("XDG_STATE_HOME", ".local/state").resolve("encrypted");
  }

  /** A symbolic link may dangle once the disk is missing, or may be new. */
  private List<Path> files(Path store) {
    return Stream.of(store.toAbsolutePath().normalize(), HostStores.realPath(store))
        .map(name -> UUID.nameUUIDFromBytes(name.toString().getBytes(StandardCharsets.UTF_8)))
        .map(id -> directory().resolve(id.toString()))
        .toList();
  }
}
