package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.Checkpoint.Part;
import io.intarsia.store.record.RecordBundle;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Restores the records that a mirror's checkpoint has intact.
 *
 * @param pending has the mirror's header, and receives the downloads
 * @param store receives the records
 */
record CheckpointRestore(
    MirrorRestore.Source remote,
    Map<String, Long> listing,
    Path pending,
    Path store,
    Progress notes) {

  /** Returns the files that it has written, with their sizes. */
  Map<String, Long> run() throws IOException {
    Map<String, Long> written = new HashMap<>();
    if (!listing.containsKey(Checkpoint.HEAD)) {
      return written;
    }
    try {
      // A seal depends on the file's name, so an encrypted record cannot serve as its own copy.
      boolean withCopies = !Store.header(StoreBackend.of(pending)).isEncrypted();
      Checkpoint head = Checkpoint.decode(download(Checkpoint.HEAD));
      String last = RecordFile.key(head.last());
      if (!Checkpoint.digest(download(last)).equals(head.lastDigest())) {
        throw new DamagedException(Checkpoint.HEAD, "it does not match " + last);
      }
      Files.createDirectories(store.resolve(RecordFile.PREFIX));
      unpack(head.tail(), withCopies, written);
      for (Part part : head.parts()) {
        try {
          byte[] bytes = Arrays.copyOf(download(part.file()), part.bytes());
          unpack(RecordBundle.of(part, bytes), withCopies, written);
        } catch (DamagedException | NoSuchFileException e) {
          skip(part.file(), e);
        }
      }
    } catch (LibraryException | StoreException | NoSuchFileException e) {
      skip("checkpoint", e);
    }
    return written;
  }

  private void skip(String what, IOException cause) {
    DebugLog.ignored("cannot restore records from the mirror's checkpoint", cause);
    notes.note("cannot use the mirror's " + what + ", so its records are downloaded one by one");
  }

  /** Ignores a file that is newer than the listing, because a record's packs would be too. */
  private byte[] download(String file) throws IOException {
    Files.deleteIfExists(pending.resolve(file));
    if (listing.getOrDefault(file, Long.MAX_VALUE) <= Checkpoint.MAX_HEAD_BYTES) {
      remote.download(List.of(file), pending, 1, Progress.none());
    }
    return Blobs.readAll(StoreBackend.of(pending).blobs(), file, Checkpoint.MAX_HEAD_BYTES);
  }

  private void unpack(RecordBundle bundle, boolean withCopies, Map<String, Long> written)
      throws IOException {
    byte[] bytes;
    for (int number = bundle.first(); (bytes = bundle.file(number)) != null; number++) {
      String record = RecordFile.key(number);
      for (String file :
          withCopies ? List.of(record, RecordFile.copyKey(number)) : List.of(record)) {
        Files.write(store.resolve(file), bytes);
        written.put(file, (long) bytes.length);
      }
    }
  }
}
