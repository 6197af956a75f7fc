package io.intarsia.cli.doctor;

import io.intarsia.bytes.file.HostFileSystem;
import io.intarsia.command.Intarsia;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.NoSuchStoreException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the store exists and can be written. It needs no key, and writes nothing. */
record StoreCheck(Intarsia program) {
  private static final long LOW_BYTES = 1L << 30;

  Finding run() throws IOException {
    Finding found = examine();
    String others = program.stores().otherStores();
    return found.status() == Finding.Status.OK && others != null
        ? Finding.warning(found.summary(), others)
        : found;
  }

  private Finding examine() throws IOException {
    ServerAddress server = program.stores().server();
    if (server != null) {
      try (Library library = program.stores().open(server)) {
        library.chunkSize();
        return Finding.ok("the server " + server + " answers");
      }
    }
    Path named = program.stores().storeDirectory();
    StoreBackend location = program.stores().place(named);
    if (!location.exists()) {
      return missing(named);
    }
    Store.header(location);
    String kind = StoreKeys.exist(location) ? "encrypted" : "not encrypted";
    if (!program.stores().isCluster()) {
      return directory(named, kind);
    }
    try {
      location.probe();
    } catch (ClusterException e) {
      return Finding.failed(
          String.valueOf(e.getMessage()), "check the S3 service, and [s3] in " + named);
    }
    String found = "the cluster in " + named + " answers (" + kind + ")";
    String problem = location.replicationProblem();
    return problem == null
        ? Finding.ok(found)
        : Finding.warning(
            found + ", but " + problem,
            "set synchronous_standby_names to the standby's application_name");
  }

  private Finding missing(Path named) throws IOException {
    try {
      if (Files.isDirectory(named)) {
        Libraries.open(named).close(); // tells a lost header or a denial from an empty directory
      }
    } catch (NoSuchStoreException e) {
      // Reported below.
    }
    String source = program.stores().storeSource();
    if (source == null && Files.notExists(named)) {
      return Finding.ok("none yet; the first check-in or backup creates " + named);
    }
    return Finding.failed(
        "there is no store in " + named + (source == null ? "" : ", which " + source + " names"),
        "mount its file system, or create the store with 'intarsia init'");
  }

  private static Finding directory(Path store, String kind) throws IOException {
    FileStore fileSystem = SpaceChecks.fileSystemOf(store);
    String space = fileSystem == null ? "" : ", " + SpaceChecks.describe(fileSystem);
    String found = store + " (" + kind + space + ")";
    List<String> missing =
        Stream.of("packs", "index", "records")
            .filter(name -> !Files.isDirectory(store.resolve(name)))
            .toList();
    if (!missing.isEmpty()) {
      return Finding.failed(
          found + " is incomplete: it has no " + String.join("/, ", missing) + "/",
          missing.equals(List.of("index"))
              ? "run 'intarsia rebuild index'"
              : "mount or restore what is missing, then run 'intarsia verify'");
    } else if (fileSystem != null && fileSystem.isReadOnly()) {
      return Finding.failed(
          found + " is on a read-only file system",
          "remount it read-write; if the kernel made it read-only, 'dmesg' shows why");
    }
    try (Stream<Path> entries = Files.list(store)) {
      // Other directories, such as lost+found, are not the store's.
      Path denied =
          Stream.concat(Stream.of(store), entries.filter(StoreCheck::isWritten))
              .filter(each -> !Files.isWritable(each))
              .findFirst()
              .orElse(null);
      if (denied != null) {
        return Finding.failed(
            found + " is read-only for this user: cannot write to " + denied,
            "run as its owner, "
                + Files.getOwner(denied).getName()
                + ", or correct the permissions");
      }
    }
    String reclaim = "free up space, or remove old versions and run 'intarsia gc'";
    if (fileSystem == null) {
      return SpaceChecks.unknownFileSystem(found);
    } else if (fileSystem.getUsableSpace() < SpaceChecks.FULL_BYTES) {
      return Finding.failed(found + " is full", reclaim);
    } else if (SpaceChecks.isOutOfInodes(store)) {
      return Finding.failed(found + " has no free inodes", "delete other files on its file system");
    } else if (fileSystem.getUsableSpace() < LOW_BYTES) {
      return Finding.warning(found + " is almost full", reclaim);
    }
    String shared = HostFileSystem.sharedName(store);
    return shared == null
        ? Finding.ok(found)
        : Finding.warning(
            found + " is on a shared file system (" + shared + ")",
            "use it from only one host at a time");
  }

  private static boolean isWritten(Path entry) {
    return String.valueOf(entry.getFileName()).matches("packs|index|records|locks|tmp|catalog.*");
  }
}
