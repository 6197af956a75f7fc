package io.intarsia.live;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Stores the overlays of live images, each in a directory named by its id. */
final class LiveDirectory {
  private static final Pattern ID = Pattern.compile("[0-9]{1,18}");
  private static final String TEMPORARY = "temporary";

  private final Path store;
  private final Path root;

  LiveDirectory(Path store) {
    this.store = store;
    this.root = store.resolve("live");
  }

  Path root() {
    return root;
  }

  /** The directory with a live image's lock, socket and overlay. */
  Path of(LiveRecord live) {
    return of(live.id());
  }

  private Path of(long id) {
    return root.resolve(Long.toString(id));
  }

  /** False if the overlay was deleted. */
  boolean exists(LiveRecord live) {
    return Files.exists(of(live));
  }

  Path layers(LiveRecord live) {
    return of(live).resolve("layers");
  }

  /** Durably creates the directory of a live image before its record is written. */
  void create(long id, long virtualBytes, byte[] key) throws IOException {
    DirectoryOwner.createDirectories(root);
    FileTrees.delete(of(id)); // left behind by a process that died before it wrote the record
    Path directory = of(id);
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Path layers = Files.createDirectory(directory.resolve("layers"));
    LayeredDisk.create(layers, virtualBytes, key);
    DirectoryOwner.give(directory);
    for (Path changed : List.of(directory, root, store)) {
      DirectoryBlobs.syncDirectory(changed);
    }
  }

  /** Marks a live image to be discarded when its process ends. */
  void markTemporary(LiveRecord live) throws IOException {
    DirectoryOwner.give(Files.createFile(of(live).resolve(TEMPORARY)));
  }

  void markPermanent(LiveRecord live) throws IOException {
    Files.deleteIfExists(of(live).resolve(TEMPORARY));
    DirectoryBlobs.syncDirectory(of(live));
  }

  boolean isTemporary(LiveRecord live) {
    return Files.exists(of(live).resolve(TEMPORARY));
  }

  /** Whether this is a temporary live image whose process has died. */
  boolean isAbandoned(LiveRecord live) throws IOException {
    return isTemporary(live) && !LiveLock.isTaken(of(live));
  }

  /** Deletes what was left by processes that died while they discarded a live image. */
  void deleteDiscarded(LiveRecords records) throws IOException {
    List<Long> ids = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (ID.matcher(name).matches()) {
          ids.add(Long.valueOf(name));
        }
      }
    } catch (NoSuchFileException e) {
      return;
    }
    for (long id : records.discarded(ids)) {
      FileTrees.deleteUnlessOpen(of(id));
    }
  }
}
