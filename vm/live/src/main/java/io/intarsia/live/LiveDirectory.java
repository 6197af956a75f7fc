package io.intarsia.live;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.session.OverlayReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the overlays of live images, each in a directory named by its id.
 *
 * <p>No other class deletes an overlay. In a shared store, the records are no reason to delete
 * writes, because any host or a restored database can change them. That takes a call of {@link
 * #delete}.
 */
final class LiveDirectory {
  private static final Pattern NAME = Pattern.compile("[0-9]{1,18}(\\.lost-[0-9]+)?");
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

  Path of(long id) {
    return root.resolve(Long.toString(id));
  }

  EditMark editMark(LiveRecord live) {
    return new EditMark(of(live));
  }

  FailureMark failureMark(LiveRecord live) {
    return new FailureMark(of(live));
  }

  /** False if the overlay was deleted. */
  boolean exists(LiveRecord live) {
    return Files.exists(of(live));
  }

  Path layers(LiveRecord live) {
    return layers(of(live));
  }

  static Path layers(Path overlay) {
    return overlay.resolve("layers");
  }

  static boolean hasWrites(Path overlay) throws IOException {
    return OverlayFiles.of(layers(overlay)).hasWrites();
  }

  /** Durably creates the directory of a live image before its record is written. */
  void create(long id, long virtualBytes, byte[] key) throws IOException {
    create(id, 0, virtualBytes, key);
  }

  /** Creates an empty overlay, whose base contains the layers before {@code firstLayer}. */
  void create(long id, int firstLayer, long virtualBytes, byte[] key) throws IOException {
    DirectoryOwner.createDirectories(root);
    Path directory = of(id);
    if (isNeeded(directory)) { // the records went back, so that the id is used again
      Files.move(directory, root.resolve(id + ".lost-" + System.currentTimeMillis()));
    }
    FileTrees.delete(directory); // left behind by a process that died before it wrote the record
    Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Path layers = Files.createDirectory(directory.resolve("layers"));
    LayeredDisk.create(layers, firstLayer, virtualBytes, key);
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

  /** The sorted names of all overlays, including those that were set aside. */
  List<String> names() throws IOException {
    try (Stream<Path> entries = Files.list(root)) {
      return entries
          .map(entry -> String.valueOf(entry.getFileName()))
          .filter(NAME.asMatchPredicate())
          .sorted()
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  List<Long> ids() throws IOException {
    return names().stream().filter(name -> !name.contains(".")).map(Long::valueOf).toList();
  }

  /** Deletes an overlay that a user of this host has discarded, or committed for the last time. */
  void delete(Path overlay) throws IOException {
    FileTrees.deleteUnlessOpen(overlay);
  }

  /** Deletes the remains of discarded live images, but no writes in a shared store. */
  void deleteDiscarded(LiveRecords records) throws IOException {
    List<Long> ids = ids();
    if (ids.isEmpty()) {
      return;
    }
    for (long id : records.discarded(ids)) {
      if (records.host() == null || !isNeeded(of(id))) {
        delete(of(id));
        OverlayReports reports = records.reports();
        if (reports != null) {
          reports.forget(id);
        }
      }
    }
  }

  private static boolean isNeeded(Path overlay) throws IOException {
    return LiveLock.isTaken(overlay) || hasWrites(overlay);
  }
}
