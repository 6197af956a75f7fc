package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.spare.MirrorHistory;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreHeaderFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.TooNewException;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.LocalCoordination;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Distinguishes an earlier state of a store, even a damaged one, from a destination that an update
 * must not touch: another store, a diverged or newer copy, or unrelated files.
 */
final class Ancestry {
  /** The folders that a copy may have before it has a header. */
  private static final String FIRST_FOLDERS =
      "%s(../)?|%s|tmp/".formatted(StoreFile.PACK.folder(), StoreFile.SEGMENT.folder());

  private final Store store;
  private final MirrorState mirror;
  private final Snapshot snapshot;
  private final BlobStore own;
  private final BlobStore theirs;
  private final BlobRecordLog ownLog;
  private final BlobRecordLog theirLog;

  Ancestry(Store store, MirrorState mirror) throws IOException {
    this.store = store;
    this.mirror = mirror;
    this.snapshot = mirror.snapshot();
    this.own = StoreBackend.of(snapshot.directory()).blobs();
    this.theirs = StoreBackend.of(mirror.samples()).blobs();
    this.ownLog = new BlobRecordLog(store.parts().keys().blobs(own));
    this.theirLog = new BlobRecordLog(store.parts().keys().blobs(theirs));
  }

  /** Throws unless the remote is empty, or holds an earlier state of this store. */
  void require() throws IOException {
    if (mirror.has(LocalCoordination.sessionFile(store.parts().sessionId()))) {
      throw new LibraryException(
          mirror.remote() + " is the store itself; choose another destination");
    }
    if (!mirror.isMirror()) {
      requireUnused();
      return;
    }
    // Packs have random names, so one in common identifies a mirror without a usable header.
    boolean isIdentified =
        hasOwnHeader() || snapshot.packs().keySet().stream().anyMatch(mirror::has);
    if (store.header().isEncrypted() && !StoreKeys.supersede(own, theirs)) {
      throw refusal("is ahead of this store: it has keys that this store lacks");
    }
    if (!hasEarlierRecords() && !isIdentified) {
      throw notAMirror();
    }
    if (MirrorHistory.isAhead(store.parts().keys().blobs(theirs), store)) {
      throw new LibraryException(
          "%s is ahead of this store: it has changes to the settings, accounts or other service files that this store lacks; it was left unchanged. Restore it with 'intarsia --store NEW mirror --restore %1$s'. To overwrite those changes instead, delete its files %s and %s"
              .formatted(
                  mirror.remote(), MirrorHistory.FILE, ServicePaths.copyOf(MirrorHistory.FILE)));
    }
  }

  /** A plain copy that was interrupted before its header has only this store's packs and index. */
  private void requireUnused() throws LibraryException {
    for (String file : mirror.files().keySet()) {
      boolean isOwn =
          snapshot.packs().containsKey(file)
              || (Layout.isSegment(file) && snapshot.metadata().containsKey(file))
              || file.matches(FIRST_FOLDERS)
              || file.equals(Layout.LAST_RECORD)
              || file.startsWith(Layout.INCOMING + "/")
              || HousekeepingFiles.matches(file.split("/", 2)[0]);
      if (!isOwn) {
        throw new LibraryException(
            "%s is not empty and is not a mirror (it contains '%s'); choose an empty destination"
                .formatted(mirror.remote(), file));
      }
    }
  }

  /** Returns false if both copies are damaged or missing, and throws for a foreign header. */
  private boolean hasOwnHeader() throws IOException {
    StoreHeader header = StoreHeader.stored(theirs);
    if (header != null) {
      if (!header.id().equals(store.header().id())) {
        throw refusal("is the mirror of another store");
      }
      return true;
    }
    boolean hasOwn = false;
    for (String file : Layout.HEADERS) {
      if (mirror.hasSame(file)) {
        hasOwn = true;
      } else if (StoreHeaderFile.isIntact(mirror.bytes(file))) {
        throw notAMirror();
      }
    }
    return hasOwn;
  }

  /**
   * Compares the newest record that is readable, and returns false if none is. Each record has its
   * time and author, so histories that have diverged never agree again.
   */
  private boolean hasEarlierRecords() throws IOException {
    List<Long> numbers = numbers(mirror.files().keySet());
    long newer = numbers.isEmpty() ? 0 : numbers.getFirst() - mirror.ownLastRecord();
    if (newer > 0) {
      throw refusal(
          "is ahead of this store by %d %s".formatted(newer, newer == 1 ? "change" : "changes"));
    }
    int sampled = 0;
    for (int at = 0; at < numbers.size(); at++) {
      if (at == sampled) {
        sampled = Math.min(numbers.size(), Math.max(1, 8 * sampled));
        sampleWithCopies(numbers.subList(at, sampled));
      }
      if (agrees(numbers.get(at))) {
        return true;
      }
      if (!isDamaged(RecordFile.key(numbers.get(at)))) {
        throw refusal("may be ahead of this store: its latest records cannot be read");
      }
    }
    return false;
  }

  private void sampleWithCopies(List<Long> numbers) throws IOException {
    List<String> records = numbers.stream().map(RecordFile::key).toList();
    mirror.sample(records);
    List<String> copies = new ArrayList<>();
    for (String record : records) {
      if (!mirror.hasSame(record)) {
        copies.add(RecordFile.copyKey(RecordFile.number(record)));
      }
    }
    mirror.sample(copies);
  }

  /** Throws if one of these sampled files is an intact record with another change than ours. */
  void requireNoOtherChanges(Collection<String> files) throws IOException {
    for (long number : numbers(files)) {
      agrees(number);
    }
  }

  /** The records among some files, the newest first. */
  private static List<Long> numbers(Collection<String> files) {
    return files.stream()
        .filter(Layout::isRecordOrCopy)
        .map(RecordFile::numberOfEither)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** Returns false if the mirror's record is unreadable, and throws if it has another change. */
  private boolean agrees(long number) throws IOException {
    String record = RecordFile.key(number);
    snapshot.directoryWith(List.of(record, RecordFile.copyKey(number)));
    byte[] expected = ownLog.read(number);
    try {
      if (Arrays.equals(expected, theirLog.read(number))) {
        return true;
      }
    } catch (TooNewException e) {
      throw refusal("is ahead of this store: a later release has written its " + record);
    } catch (StoreException | KeyException | EOFException e) {
      DebugLog.ignored("cannot compare the mirror's history with the store's", e);
      return false;
    }
    throw refusal(
        "is ahead of this store: the two have diverged, and each has its own change in " + record);
  }

  /** Whether an unreadable record is damaged, rather than sealed with a key that we lack. */
  private boolean isDamaged(String record) throws IOException {
    if (!store.header().isEncrypted() || !mirror.has(record)) {
      return true;
    }
    for (String keys : Layout.KEYS) {
      if (mirror.hasSame(keys)) {
        return true;
      }
    }
    return EncryptedFiles.isDamagedCopy(
        mirror.bytes(record), Files.readAllBytes(snapshot.directory().resolve(record)));
  }

  private LibraryException notAMirror() {
    return new LibraryException(
        "%s is not a mirror, or its header is damaged or from a later release; choose an empty destination"
            .formatted(mirror.remote()));
  }

  private LibraryException refusal(String what) {
    return new LibraryException(
        "%s %s; it was left unchanged. Recover its backups with 'intarsia --store NEW mirror --restore %1$s', or mirror to another destination"
            .formatted(mirror.remote(), what));
  }
}
