package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteWriter.Mode;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.Checkpoint.Part;
import io.intarsia.store.record.CheckpointWriter;
import io.intarsia.store.record.RecordBundle;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps a mirror's checkpoint equal to its records. It deletes nothing. */
final class CheckpointUpload {
  /** A reader gets fewer records from an object store in one round of parallel requests. */
  static final int MIN_RECORDS = 32;

  private final MirrorState before;
  private final Store store;
  private final RemoteWriter writer;
  private final Progress notes;
  private final BitSet covered = new BitSet();
  private List<Part> intact = List.of();

  /**
   * @param before has a sample of the head
   */
  CheckpointUpload(MirrorState before, Store store, RemoteWriter writer, Progress notes) {
    this.before = before;
    this.store = store;
    this.writer = writer;
    this.notes = notes;
  }

  /**
   * Checks every part of the existing checkpoint.
   *
   * @param downloads whether to read even those parts whose checksums the remote lists
   */
  void check(boolean downloads) throws IOException {
    Checkpoint old = oldHead();
    if (old != null && old.last() <= before.ownLastRecord()) {
      try {
        intact = intactParts(old, downloads);
        cover(intact, old.tail());
      } catch (LibraryException e) {
        DebugLog.ignored("cannot check the mirror's checkpoint, so it is replaced", e);
      }
    }
  }

  /** Whether a file is a record, or the copy of one, that was found intact in the checkpoint. */
  boolean covers(String file) {
    long number = RecordFile.numberOfEither(file);
    return number < covered.length() && covered.get((int) number);
  }

  private void cover(List<Part> parts, RecordBundle tail) {
    Map<String, Long> sizes = before.snapshot().metadata();
    for (Part part : parts) {
      long leftBytes = part.bytes(); // a part with large records ends early
      for (int number = part.first(); number < part.end() && leftBytes > 0; number++) {
        leftBytes -= Integer.BYTES + sizes.getOrDefault(RecordFile.key(number), leftBytes);
        covered.set(number, leftBytes >= 0);
      }
    }
    covered.set(tail.first(), tail.end());
  }

  /**
   * Empties the head before any record that it covers is uploaded again. Otherwise a killed update
   * could leave that record's old content in the checkpoint for good.
   */
  void withdrawIfItCovers(Collection<String> records) throws IOException {
    Checkpoint old = oldHead();
    if (old != null && records.stream().anyMatch(file -> RecordFile.number(file) <= old.last())) {
      intact = List.of();
      Files.write(before.samples().resolve(Checkpoint.HEAD), new byte[0]);
      writer.upload(before.samples(), List.of(Checkpoint.HEAD), Mode.REPLACE, Progress.none());
    }
  }

  /**
   * Runs once the mirror has all records, and returns the sizes of the uploaded files. A failure is
   * only noted: the backups are safe, and a full destination needs the deletions that follow.
   */
  Map<String, Long> run() throws IOException {
    covered.clear();
    if (before.ownLastRecord() < (before.has(Checkpoint.HEAD) ? 1 : MIN_RECORDS)) {
      return Map.of();
    }
    try {
      return upload();
    } catch (Claim.LostException e) {
      throw e;
    } catch (LibraryException | StoreException | NoSuchFileException e) {
      notes.note(
          "cannot update the mirror's checkpoint, so the mirror may open slowly: "
              + e.getMessage());
      return Map.of();
    }
  }

  private Map<String, Long> upload() throws IOException {
    Path directory = before.snapshot().directory();
    DirectoryOwner.createDirectories(directory.resolve(Checkpoint.FOLDER));
    // If records are re-encrypted meanwhile, the next update replaces them and the checkpoint.
    BlobStore raw = store.location().blobs();
    Map<String, Long> sizes = new TreeMap<>();
    CheckpointWriter.Output output =
        (file, bytes) -> {
          Files.write(directory.resolve(file), bytes);
          if (!before.hasSame(file)) {
            sizes.put(file, (long) bytes.length);
          }
        };
    Checkpoint head =
        new CheckpointWriter(raw, store.parts().keys().blobs(raw))
            .write(Math.toIntExact(before.ownLastRecord()), intact, output);
    output.write(Checkpoint.HEAD, head.encode());
    List<String> files = List.copyOf(sizes.keySet()); // the head sorts last
    writer.upload(directory, files, Mode.REPLACE_IN_ORDER, Progress.none());
    if (before.snapshot().hasLongHistory()) {
      if (!Comparison.of(before.remote(), directory, files, null, Progress.none())
          .same()
          .containsAll(files)) {
        throw new LibraryException("it did not arrive intact");
      }
      cover(head.parts(), head.tail());
    }
    return sizes;
  }

  private List<Part> intactParts(Checkpoint old, boolean downloads) throws IOException {
    List<Part> parts = new ArrayList<>(old.parts());
    parts.removeIf(part -> !before.hasSize(part.file(), part.bytes()));
    Remote remote = before.remote();
    List<String> files = parts.stream().map(Part::file).toList();
    Map<String, String> digests = new TreeMap<>();
    if (!downloads && "md5".equals(remote.backend().listedHash())) {
      digests.putAll(remote.reader().checksums(files, "md5", false, Progress.none()));
    }
    List<String> rest = Layout.select(files, file -> !digests.containsKey(file));
    digests.putAll(remote.reader().checksums(rest, "md5", true, Progress.none()));
    if (parts.removeIf(part -> !part.digest().equals(digests.get(part.file())))) {
      notes.note("replacing the damaged parts of the mirror's checkpoint");
    }
    return parts;
  }

  private @Nullable Checkpoint oldHead() throws IOException {
    BlobStore samples = StoreBackend.of(before.samples()).blobs();
    try {
      return samples.exists(Checkpoint.HEAD)
          ? Checkpoint.decode(Blobs.readAll(samples, Checkpoint.HEAD, Checkpoint.MAX_HEAD_BYTES))
          : null;
    } catch (StoreException e) {
      DebugLog.ignored("cannot read the mirror's checkpoint, so it is replaced", e);
      return null;
    }
  }
}
