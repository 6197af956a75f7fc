package io.intarsia.mirror;

import io.intarsia.bytes.DebugLog;
import io.intarsia.bytes.DirectoryOwner;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteWriter.Mode;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.Checkpoint.Part;
import io.intarsia.store.record.CheckpointWriter;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a mirror's checkpoint equal to its records. It deletes nothing.
 *
 * @param before has a sample of the head
 */
record CheckpointUpload(MirrorState before, Store store, RemoteWriter writer, Progress notes) {
  /** A reader gets fewer records from an object store in one round of parallel requests. */
  static final int MIN_RECORDS = 32;

  /**
   * Empties the head before any record that it covers is uploaded again. Otherwise a killed update
   * could leave that record's old content in the checkpoint for good.
   */
  void withdrawIfItCovers(Collection<String> records) throws IOException {
    Checkpoint old = oldHead();
    if (old != null && records.stream().anyMatch(file -> RecordFile.number(file) <= old.last())) {
      Files.write(before.samples().resolve(Checkpoint.HEAD), new byte[0]);
      writer.upload(before.samples(), List.of(Checkpoint.HEAD), Mode.REPLACE, Progress.none());
    }
  }

  /**
   * Runs once the mirror has all records, and returns the sizes of the uploaded files. A failure is
   * only noted: the backups are safe, and a full destination needs the deletions that follow.
   *
   * @param verifies whether to download and check the parts even over a network
   */
  Map<String, Long> run(boolean verifies) throws IOException {
    if (before.ownLastRecord() < (before.has(Checkpoint.HEAD) ? 1 : MIN_RECORDS)) {
      return Map.of();
    }
    try {
      return upload(intactParts(verifies));
    } catch (Claim.LostException e) {
      throw e;
    } catch (LibraryException | StoreException | NoSuchFileException e) {
      notes.note(
          "cannot update the mirror's checkpoint, so the mirror may open slowly: "
              + e.getMessage());
      return Map.of();
    }
  }

  private Map<String, Long> upload(List<Part> intact) throws IOException {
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
    // The head sorts last.
    writer.upload(directory, List.copyOf(sizes.keySet()), Mode.REPLACE_IN_ORDER, Progress.none());
    return sizes;
  }

  private List<Part> intactParts(boolean verifies) throws IOException {
    Checkpoint old = oldHead();
    List<Part> parts = new ArrayList<>(old == null ? List.of() : old.parts());
    parts.removeIf(part -> !before.hasSize(part.file(), part.bytes()));
    if (verifies || !before.remote().disks().isEmpty()) {
      List<String> files = parts.stream().map(Part::file).toList();
      Map<String, String> digests = before.remote().checksums(files, "md5", true, Progress.none());
      if (parts.removeIf(part -> !part.digest().equals(digests.get(part.file())))) {
        notes.note("replacing the damaged parts of the mirror's checkpoint");
      }
    }
    return parts;
  }

  private @Nullable Checkpoint oldHead() throws IOException {
    BlobStore samples = StoreLocation.of(before.samples()).blobs();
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
