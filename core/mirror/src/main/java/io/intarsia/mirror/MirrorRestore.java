package io.intarsia.mirror;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreHeaderCopies;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a mirror into a new store. The header is put in place last, so no command takes an
 * unfinished restore for a store. Needs no key.
 */
public final class MirrorRestore {
  /** Marks an unfinished restore, and holds the header until the end. */
  private static final String PENDING = "restoring";

  static final int MAX_DEPTH = 8;
  private static final int MAX_LAST_RECORD_BYTES = 64;

  /** If {@code last-record} is further ahead of the records, it is more likely damaged itself. */
  private static final int MAX_LOST_AT_END = 1000;

  private final Source remote;
  private final Path directory;
  private final Progress progress;
  private final Set<String> unreadable = new HashSet<>();

  /** The reading half of a {@link Remote}. Its text is the name to show. */
  interface Source {
    Map<String, Long> list(int depth) throws IOException;

    /** Returns the files that damage has made unreadable, each with its error. */
    Map<String, String> download(List<String> files, Path to, int transfers, Progress progress)
        throws IOException;

    /** Downloads a file that an interrupted update left in {@link Layout#INCOMING}, if readable. */
    void downloadIncoming(String file, Path to) throws IOException;

    /** Downloads a file with zeros for its unreadable parts, and returns the bytes that it read. */
    long salvage(String file, long bytes, Path to) throws IOException;

    default void disconnect() {}
  }

  /** Rejects a wrong key before the download begins. */
  @FunctionalInterface
  public interface KeyCheck {
    /**
     * @param store has only the mirror's header and key files
     */
    void check(StoreBackend store) throws IOException;
  }

  public MirrorRestore(Remote remote, Path directory, Progress progress) {
    this(new RemoteSource(remote), directory, progress);
  }

  MirrorRestore(Source remote, Path directory, Progress progress) {
    this.remote = remote;
    this.directory = directory;
    this.progress = progress;
  }

  public MirrorResult run() throws IOException {
    return run(_ -> {});
  }

  public MirrorResult run(KeyCheck key) throws IOException {
    try {
      return restore(key);
    } finally {
      remote.disconnect();
    }
  }

  private MirrorResult restore(KeyCheck key) throws IOException {
    Path pending = directory.resolve(PENDING);
    boolean isResumed = Files.exists(pending.resolve("lock"));
    requireUnused(isResumed);
    LocalDisks.requireUnchangedName(directory);
    Map<String, Long> top = remote.list(1);
    if (Layout.HEADERS.stream().noneMatch(top::containsKey)) {
      throw new LibraryException(
          "there is no mirror in %s; check the path with 'rclone lsf %1$s'".formatted(remote));
    }
    Files.createDirectories(pending);
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    try (FileChannel held =
        FileChannel.open(
            pending.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (held.tryLock() == null) {
        throw new LibraryException("another restore into " + directory + " is running");
      }
      boolean hasBothHeaders;
      try {
        hasBothHeaders = downloadHeaderAndKeys(top.keySet(), pending);
        key.check(StoreBackend.of(pending));
      } catch (IOException e) {
        if (!isResumed) {
          FileTrees.delete(pending);
        }
        throw e;
      }
      // Read before the listing, because an update writes it after the records.
      String lastRecord = readLastRecord(top.get(Layout.LAST_RECORD), pending);
      MirrorResult result = download(listKeptFiles(pending), lastRecord, pending);
      new KnownMirrors(directory).markMirrored();
      finish(pending);
      if (!unreadable.isEmpty()) {
        progress.note(
            "check the storage of %s. Run 'intarsia repair --from REMOTE' on the restored store, which retries the downloads; 'intarsia mirror REMOTE --verify 100%%' then replaces the unreadable files"
                .formatted(remote));
      }
      boolean isDamaged = result.isDamaged() || !hasBothHeaders || !unreadable.isEmpty();
      return new MirrorResult(result.copiedFiles(), result.copiedBytes(), 0, isDamaged);
    }
  }

  /** Returns whether both copies of the header are intact. */
  private boolean downloadHeaderAndKeys(Set<String> listed, Path pending) throws IOException {
    List<String> files = Stream.concat(Layout.HEADERS.stream(), Layout.KEYS.stream()).toList();
    for (String file : files) {
      Files.deleteIfExists(pending.resolve(file));
    }
    remote
        .download(Layout.select(files, listed::contains), pending, 4, Progress.none())
        .forEach(this::leaveOut);
    boolean hasBothHeaders = !replaceDamagedHeader(pending);
    if (StoreHeader.stored(StoreBackend.of(pending).blobs()) == null) {
      throw new LibraryException(
          remote + " is not a mirror, or its header is damaged or from a later release");
    }
    return hasBothHeaders;
  }

  private void leaveOut(String file, String error) {
    if (unreadable.add(file)) {
      progress.note("left out the mirror's unreadable file %s: %s".formatted(file, error));
    }
  }

  /** One bad block must not cost a whole pack, since parity can usually reconstruct it. */
  private void salvage(String file, long bytes, String error) throws IOException {
    long readBytes = Layout.isPack(file) ? remote.salvage(file, bytes, directory) : 0;
    if (readBytes == 0) {
      leaveOut(file, error);
    } else {
      unreadable.add(file);
      progress.note(
          "left out an unreadable part (%s) of the mirror's file %s: %s"
              .formatted(SizeText.of(Math.max(0, bytes - readBytes)), file, error));
    }
  }

  /** Replaces a damaged or missing header file by the other one, and returns whether it did. */
  private boolean replaceDamagedHeader(Path pending) throws IOException {
    StoreBackend location = StoreBackend.of(pending);
    try {
      Store.header(location);
    } catch (DamagedException e) {
      // the damage may be in the format version, so the copy decides
    } catch (StoreException e) {
      return false; // an intact header of another release
    }
    List<DamagedException> damages = StoreHeaderCopies.check(location.blobs());
    if (damages.size() != 1) {
      return false;
    }
    String damaged = damages.getFirst().file();
    String intact = Layout.HEADERS.get(1 - Layout.HEADERS.indexOf(damaged));
    Files.copy(
        pending.resolve(intact), pending.resolve(damaged), StandardCopyOption.REPLACE_EXISTING);
    progress.note(
        "the mirror's file '%s' is damaged or missing; '%s' was used instead"
            .formatted(damaged, intact));
    return true;
  }

  private void requireUnused(boolean isResumed) throws IOException {
    if (Store.exists(directory)) {
      throw new LibraryException(
          "%s already contains a store; move it away, or restore to another directory with --store DIR"
              .formatted(directory));
    }
    if (Files.exists(directory) && !isResumed) {
      try (Stream<Path> entries = Files.list(directory)) {
        if (entries.anyMatch(
            entry -> !HousekeepingFiles.matches(entry) && !entry.endsWith(PENDING))) {
          throw new LibraryException(
              directory + " is not empty; restore to a new directory with --store DIR");
        }
      }
    }
  }

  /**
   * Returns null if the mirror has no such file, like a plain copy of a store.
   *
   * @param bytes its size in the listing
   */
  private @Nullable String readLastRecord(@Nullable Long bytes, Path pending) throws IOException {
    if (bytes == null) {
      return null;
    }
    if (bytes > MAX_LAST_RECORD_BYTES) {
      return "";
    }
    Path file = pending.resolve(Layout.LAST_RECORD);
    Files.deleteIfExists(file);
    remote
        .download(List.of(Layout.LAST_RECORD), pending, 1, Progress.none())
        .forEach(this::leaveOut);
    return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : null;
  }

  /** Omits the files that an update began to delete, so that the store can take the mirror over. */
  private Map<String, Long> listKeptFiles(Path pending) throws IOException {
    Map<String, Long> listing = new TreeMap<>(remote.list(MAX_DEPTH));
    List<String> announced =
        listing.keySet().stream()
            .filter(file -> file.startsWith(Layout.INCOMING + "/"))
            .map(file -> file.substring(Layout.INCOMING.length() + 1))
            .filter(Deletion::isAnnouncement)
            .toList();
    for (String name : announced) {
      Files.deleteIfExists(pending.resolve(name));
      remote.downloadIncoming(name, pending);
    }
    for (Deletion deletion : Deletion.read(pending, announced)) {
      if (deletion.appliesTo(listing.keySet())) {
        for (String file : deletion.files()) {
          listing.remove(file);
          if (Layout.isPack(file)) {
            listing.remove(Layout.parityOf(file));
          }
        }
      }
    }
    return listing;
  }

  private MirrorResult download(
      Map<String, Long> listing, @Nullable String lastRecord, Path pending) throws IOException {
    Predicate<String> isUnwanted = file -> !listing.containsKey(file) || !isRestored(file);
    // The mirror may have changed since an interrupted restore, or be a different one. Under some
    // names, size and time do not show reliably that the content is the same.
    discard(isUnwanted.or(Layout::isMutable).or(Differences::isResealed));
    Map<String, Long> unpacked =
        new CheckpointRestore(remote, listing, pending, directory, progress).run();
    listing.putAll(unpacked);
    List<String> files = Layout.select(listing.keySet(), MirrorRestore::isRestored);
    List<String> rest = Layout.select(files, file -> !unpacked.containsKey(file));
    long bytes = files.stream().mapToLong(file -> listing.getOrDefault(file, 0L)).sum();
    progress.begin(
        "downloading", rest.stream().mapToLong(file -> listing.getOrDefault(file, 0L)).sum());
    try {
      for (var failed : remote.download(rest, directory, 8, progress).entrySet()) {
        salvage(failed.getKey(), listing.getOrDefault(failed.getKey(), 0L), failed.getValue());
      }
    } finally {
      progress.end();
    }
    discard(isUnwanted); // the partial files of an rclone that was stopped
    List<String> missing = Layout.select(files, file -> !Files.exists(directory.resolve(file)));
    for (String file : missing) {
      bytes -= listing.getOrDefault(file, 0L);
      if (!unreadable.contains(file)) {
        throw new LibraryException(
            "%s changed during the restore (%s is gone); run the command again to continue"
                .formatted(remote, file));
      }
    }
    return new MirrorResult(
        (long) files.size() - missing.size(), bytes, 0, !checkRecords(listing, lastRecord));
  }

  /** A plain copy of a store also has its live directory. */
  private static boolean isRestored(String file) {
    return (Layout.isMirrored(file) && !Layout.HEADERS.contains(file))
        || StoreFile.LIVE_DIRECTORY.matches(file);
  }

  private void discard(Predicate<String> test) throws IOException {
    BlobStore local = StoreBackend.of(directory).blobs();
    Set<String> found = new HashSet<>(StoreFile.mirroredNames());
    for (String folder : StoreFile.mirroredFolders()) {
      found.addAll(local.list(folder));
    }
    for (String file : Layout.select(found, test)) {
      local.delete(file);
    }
  }

  /** Returns whether the mirror has every record, or at least its copy, up to the last one. */
  private boolean checkRecords(Map<String, Long> listing, @Nullable String lastRecord)
      throws IOException {
    TreeSet<Long> present = new TreeSet<>(List.of(0L));
    listing.keySet().forEach(file -> present.add(RecordFile.numberOfEither(file)));
    long expected =
        lastRecord != null && lastRecord.matches("\\d{1,16}") ? Long.parseLong(lastRecord) : -1;
    boolean isFinished = expected >= 0 && expected <= present.last() + MAX_LOST_AT_END;
    long last = isFinished ? Math.max(expected, present.last()) : present.last();
    // Earlier releases staged records there. rclone deletes a file before it moves another onto it.
    for (String file : listing.keySet()) {
      String record = file.replaceFirst("^" + Layout.INCOMING + "/", "");
      long number = RecordFile.number(record);
      if (number > 0 && number <= last && !listing.containsKey(record)) {
        remote.downloadIncoming(record, directory);
        present.add(number);
      }
    }
    present.removeIf(number -> number > 0 && !hasRecord(number));
    long missing = last - (present.size() - 1);
    if (!present.contains(last)) {
      // Without a trace of the newest record, the store would pass for complete.
      Files.createFile(
          Files.createDirectories(directory.resolve(RecordFile.PREFIX))
              .resolveSibling(RecordFile.key(last)));
    }
    if (missing > 0) {
      progress.note(
          "the mirror is incomplete: it lacks %d of %d records. Run 'intarsia repair' with --from for this mirror and for any other"
              .formatted(missing, last));
    }
    if (!isFinished && (lastRecord != null || last == 0)) {
      progress.note(
          "the mirror is incomplete, or its file '%s' is damaged: no upload to it is known to have finished"
              .formatted(Layout.LAST_RECORD));
      return false;
    }
    return missing == 0;
  }

  private boolean hasRecord(long number) {
    return Files.exists(directory.resolve(RecordFile.key(number)))
        || Files.exists(directory.resolve(RecordFile.copyKey(number)));
  }

  private void finish(Path pending) throws IOException {
    for (String folder : StoreFile.REQUIRED_DIRECTORIES) {
      Files.createDirectories(directory.resolve(folder));
    }
    syncAll(directory);
    for (String header : Layout.HEADERS) {
      Files.move(
          pending.resolve(header), directory.resolve(header), StandardCopyOption.ATOMIC_MOVE);
    }
    FileTrees.delete(pending);
    StoreBackend.of(directory).blobs().sync("");
  }

  private static void syncAll(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      try (DirectoryStream<Path> entries = HousekeepingFiles.listOthers(path)) {
        for (Path entry : entries) {
          syncAll(entry);
        }
      }
    }
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
