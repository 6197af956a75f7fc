package io.intarsia.mirror;

import io.intarsia.bytes.HousekeepingFiles;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.RecordFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * What a remote holds before an update.
 *
 * @param files its listing
 * @param samples has copies of its header, its mutable files, and its first and last records
 */
record MirrorState(Remote remote, Map<String, Long> files, Path samples) {
  /** The depth of a pack. */
  static final int DEPTH = 3;

  /** More than one, because an interrupted plain copy leaves partial files. */
  private static final int LAST_RECORDS = 8;

  private static final long MAX_SAMPLE_BYTES = 512 << 20;

  static MirrorState read(Remote remote, Path samples) throws IOException {
    MirrorState state = new MirrorState(remote, remote.list(DEPTH), samples);
    if (state.hasHeader()) {
      List<String> wanted = new ArrayList<>(state.lastRecords());
      wanted.addAll(
          Layout.select(
              state.files.keySet(),
              file ->
                  Layout.HEADERS.contains(file)
                      || Layout.isMutable(file)
                      || file.equals(Layout.LAST_RECORD)
                      || file.equals(RecordFile.key(1))));
      wanted.removeIf(file -> state.files.getOrDefault(file, 0L) > MAX_SAMPLE_BYTES);
      remote.download(wanted, samples, 16, Progress.none());
    }
    return state;
  }

  boolean hasHeader() {
    return Layout.HEADERS.stream().anyMatch(files::containsKey);
  }

  /** The newest first. */
  List<String> lastRecords() {
    List<String> records = Layout.select(files.keySet(), Layout::isRecord);
    return records.reversed().stream().limit(LAST_RECORDS).toList();
  }

  boolean hasSize(String file, long bytes) {
    return files.getOrDefault(file, Long.MIN_VALUE) == bytes;
  }

  /** Whether a sample equals the snapshot's file. */
  boolean hasSame(String file, Snapshot snapshot) throws IOException {
    Path sample = samples.resolve(file);
    Path own = snapshot.directory().resolve(file);
    return Files.exists(sample) && Files.exists(own) && Files.mismatch(sample, own) < 0;
  }

  /** Throws unless the remote is empty, or holds an earlier state of this store. */
  void requireAncestorOf(Store store, Snapshot snapshot) throws IOException {
    if (files.containsKey("sessions/%016x".formatted(store.parts().sessionId()))) {
      throw new LibraryException(remote + " is the store itself; choose another destination");
    }
    if (!hasHeader()) {
      requireUnused(snapshot);
      return;
    }
    BlobStore theirs = StoreLocation.of(samples).blobs();
    StoreHeader header = StoreHeader.stored(theirs);
    if (header == null) {
      throw new LibraryException(
          "%s is not a mirror, or its header is damaged or from a later release; choose an empty destination"
              .formatted(remote));
    }
    if (!header.id().equals(store.header().id())) {
      throw refusal("is the mirror of another store");
    }
    BlobStore own = StoreLocation.of(snapshot.directory()).blobs();
    boolean hasSameKeys = !header.isEncrypted() || hasSame(Layout.KEYS.getFirst(), snapshot);
    if (header.isEncrypted() && !StoreKeys.supersede(own, theirs)) {
      throw refusal("is ahead of this store: it has keys that this store lacks");
    }
    requireEarlierRecords(store.parts().keys(), own, theirs, hasSameKeys);
  }

  /** A plain copy that was interrupted before its header has only this store's packs and index. */
  private void requireUnused(Snapshot snapshot) throws LibraryException {
    for (String file : files.keySet()) {
      boolean isOwn =
          snapshot.packs().containsKey(file)
              || (Layout.isSegment(file) && snapshot.metadata().containsKey(file))
              || file.matches("(packs|index|tmp)/|packs/../")
              || file.equals(Layout.LAST_RECORD)
              || file.startsWith(Layout.INCOMING + "/")
              || HousekeepingFiles.matches(file.split("/", 2)[0]);
      if (!isOwn) {
        throw new LibraryException(
            "%s is not empty and is not a mirror (it contains '%s'); choose an empty destination"
                .formatted(remote, file));
      }
    }
  }

  /** Each record has its time and author, so histories that have diverged never agree again. */
  private void requireEarlierRecords(
      StoreKeys keys, BlobStore own, BlobStore theirs, boolean hasSameKeys) throws IOException {
    BlobRecordLog localLog = new BlobRecordLog(keys.blobs(own));
    BlobRecordLog mirrorLog = new BlobRecordLog(keys.blobs(theirs));
    List<String> last = lastRecords();
    if (last.isEmpty()) {
      return;
    }
    long newer = RecordFile.number(last.getFirst()) - localLog.last();
    if (newer > 0) {
      throw refusal(
          "is ahead of this store by %d %s".formatted(newer, newer == 1 ? "change" : "changes"));
    }
    for (long number : last.stream().map(RecordFile::number).toList()) {
      byte[] expected = localLog.read(number);
      byte[] found;
      try {
        found = mirrorLog.read(number);
      } catch (StoreException | KeyException | EOFException e) {
        if (hasSameKeys) {
          continue; // damaged, and not encrypted with a key that this store lacks
        }
        break;
      }
      if (Arrays.equals(expected, found)) {
        return;
      }
      throw refusal("is ahead of this store: the two have diverged, and each has its own changes");
    }
    throw refusal("may be ahead of this store: its latest records cannot be read");
  }

  private LibraryException refusal(String what) {
    return new LibraryException(
        "%s %s; it was left unchanged. Recover its backups with 'intarsia --store NEW mirror --restore %1$s', or mirror to another destination"
            .formatted(remote, what));
  }
}
