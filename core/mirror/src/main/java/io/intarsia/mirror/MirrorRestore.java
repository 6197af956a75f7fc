package io.intarsia.mirror;

import io.intarsia.bytes.FileTrees;
import io.intarsia.bytes.HousekeepingFiles;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a mirror into a new store. The header is put in place last, so no command takes an
 * unfinished restore for a store. Needs no key.
 */
public record MirrorRestore(Remote remote, Path directory, Progress progress) {
  /** Marks an unfinished restore, and holds the header until the end. */
  private static final String PENDING = "restoring";

  private static final int MAX_DEPTH = 8;
  private static final int MAX_LAST_RECORD_BYTES = 64;

  public MirrorResult run() throws IOException {
    Path pending = directory.resolve(PENDING);
    boolean isResumed = Files.exists(pending.resolve("lock"));
    requireUnused(isResumed);
    Map<String, Long> top = remote.list(1);
    List<String> headers = Layout.select(top.keySet(), Layout.HEADERS::contains);
    if (headers.isEmpty()) {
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
      remote.download(headers, pending, 1, Progress.none());
      if (StoreHeader.stored(StoreLocation.of(pending).blobs()) == null) {
        if (!isResumed) {
          FileTrees.delete(pending);
        }
        throw new LibraryException(
            remote + " is not a mirror, or its header is damaged or from a later release");
      }
      // Read before the listing, because an update writes it after the records.
      String lastRecord = readLastRecord(top.get(Layout.LAST_RECORD), pending);
      MirrorResult result = download(remote.list(MAX_DEPTH), lastRecord);
      finish(pending, headers);
      return result;
    }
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
    remote.download(List.of(Layout.LAST_RECORD), pending, 1, Progress.none());
    return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : null;
  }

  private MirrorResult download(Map<String, Long> listing, @Nullable String lastRecord)
      throws IOException {
    List<String> files = Layout.select(listing.keySet(), MirrorRestore::isRestored);
    long bytes = files.stream().mapToLong(file -> listing.getOrDefault(file, 0L)).sum();
    discardAllBut(Set.copyOf(files));
    progress.begin("downloading", bytes);
    try {
      remote.download(files, directory, 8, progress);
    } finally {
      progress.end();
    }
    for (String file : files) {
      if (!Files.exists(directory.resolve(file))) {
        throw new LibraryException(
            "%s changed during the restore (%s is gone); run the command again to continue"
                .formatted(remote, file));
      }
    }
    List<String> records = Layout.select(files, Layout::isRecord);
    long expectedLast =
        lastRecord != null && lastRecord.matches("\\d{1,16}") ? Long.parseLong(lastRecord) : -1;
    boolean isComplete = closeGap(records, expectedLast, listing);
    if (expectedLast < 0 && (lastRecord != null || records.isEmpty())) {
      progress.note("the mirror is incomplete: no upload to it is known to have finished");
      isComplete = false;
    }
    return new MirrorResult(files.size(), bytes, 0, !isComplete);
  }

  /** A plain copy of a store also has its live directory. */
  private static boolean isRestored(String file) {
    return (Layout.isMirrored(file) && !Layout.HEADERS.contains(file))
        || file.matches("directory(/[\\w-][\\w.-]*)+");
  }

  /** The mirror may have changed since an interrupted restore, or be a different one. */
  private void discardAllBut(Set<String> wanted) throws IOException {
    BlobStore local = StoreLocation.of(directory).blobs();
    Set<String> found = new HashSet<>(Layout.KEYS);
    found.addAll(List.of(Layout.SETTINGS, Layout.CONDEMNED));
    for (String folder : List.of("packs/", "heal/", "index/", "records/", "service/")) {
      found.addAll(local.list(folder));
    }
    for (String file : found) {
      // Under these names, size and time do not show reliably that the content is the same.
      if (!wanted.contains(file)
          || Layout.isMutable(file)
          || Layout.isRecord(file)
          || Layout.isManifestCopy(file)) {
        local.delete(file);
      }
    }
  }

  /**
   * A store with a missing record cannot be opened, but the records before it are a valid state.
   *
   * @param expectedLast the mirror must have the records up to this one
   * @return whether no record is missing
   */
  private boolean closeGap(List<String> records, long expectedLast, Map<String, Long> listing)
      throws IOException {
    long last = records.isEmpty() ? 0 : RecordFile.number(records.getLast());
    for (long number = 1; number <= Math.max(last, expectedLast); number++) {
      String record = RecordFile.key(number);
      if (!listing.containsKey(record) && listing.containsKey(Layout.INCOMING + "/" + record)) {
        remote.downloadIncoming(record, directory);
      }
      if (!Files.exists(directory.resolve(record))) {
        for (String later : Layout.select(records, file -> file.compareTo(record) > 0)) {
          Files.delete(directory.resolve(later));
        }
        progress.note(
            "the mirror is incomplete: it lacks %s, so the store was restored as it was before that change"
                .formatted(record));
        return false;
      }
    }
    return true;
  }

  private void finish(Path pending, List<String> headers) throws IOException {
    for (String folder : List.of("packs", "index", "records", "sessions", "locks", "tmp")) {
      Files.createDirectories(directory.resolve(folder));
    }
    syncAll(directory);
    for (String header : headers) {
      Files.move(
          pending.resolve(header), directory.resolve(header), StandardCopyOption.ATOMIC_MOVE);
    }
    FileTrees.delete(pending);
    StoreLocation.of(directory).blobs().sync("");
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
