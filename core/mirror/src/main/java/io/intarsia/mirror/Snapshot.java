package io.intarsia.mirror;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.library.spare.MirrorHistory;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * A store's files at one moment. The metadata is held as hard links, because other commands replace
 * and delete it. The packs stay where they are: the store's session keeps gc from deleting them.
 * Old records are too many, and are never deleted, so {@link #directoryWith} links them on demand.
 *
 * @param store the store's directory
 * @param directory has the metadata under its usual names
 * @param metadata the size of each file other than packs and parity
 * @param packs the size of each pack that the index needs and the store has
 * @param hasAllPacks false if one is lost, or was being re-encrypted
 */
record Snapshot(
    Path store,
    Path directory,
    Map<String, Long> metadata,
    Map<String, Long> packs,
    boolean hasAllPacks,
    long lastRecord) {
  /** How many of the last records each update reads. A store with more has a long history. */
  static final int RECENT_RECORDS = 500;

  /** Holds up commits only while it creates the links. */
  static Snapshot take(Store store, Path directory) throws IOException {
    SmallFiles.completeCopies(store, /* includesRecords= */ false);
    MirrorHistory.extend(store);
    return link(store, directory);
  }

  /** A snapshot that no mirror will receive, so it does not enter the store's history. */
  static Snapshot forProbe(Store store, Path directory) throws IOException {
    SmallFiles.completeCopies(store, /* includesRecords= */ false);
    return link(store, directory);
  }

  private static Snapshot link(Store store, Path directory) throws IOException {
    Snapshot snapshot = linkFiles(store, directory);
    if (RecordCopies.missing(snapshot.metadata.keySet()).isEmpty()) {
      return snapshot;
    }
    FileTrees.delete(directory);
    SmallFiles.completeCopies(store, /* includesRecords= */ true);
    return linkFiles(store, directory);
  }

  private static Snapshot linkFiles(Store store, Path directory) throws IOException {
    BlobStore raw = store.location().blobs();
    Coordination locks = store.parts().coordination();
    try (var _ = locks.lock(Coordination.Lock.INDEX);
        var _ = locks.lock(Coordination.Lock.COMMIT)) {
      // What the mirror gets must survive a power failure here, or the mirror would be ahead.
      raw.sync(StoreFile.RECORD.folder());
      raw.sync("");
      List<String> files = new ArrayList<>(StoreFile.mirroredNames());
      for (String folder : StoreFile.mirroredFolders()) {
        if (!Layout.DATA_FOLDERS.contains(folder)) {
          files.addAll(Layout.select(raw.list(folder), Layout::isMirrored));
        }
      }
      files.removeIf(file -> Layout.isWithheld(file, store));
      long last = files.stream().mapToLong(RecordFile::number).max().orElse(0);
      Map<String, Long> metadata = new LinkedHashMap<>();
      for (String file : files) {
        if (isOldRecord(file, last)) {
          metadata.put(file, raw.size(file));
        } else if (raw.exists(file)) {
          metadata.put(file, link(store.directory().resolve(file), directory.resolve(file)));
        }
      }
      IndexView index = store.parts().index().refresh();
      Set<PackId> needed = Index.covered(index);
      needed.removeIf(index::isCondemned);
      Map<String, Long> packs = packs(raw, needed);
      return new Snapshot(
          store.directory(), directory, metadata, packs, packs.size() == needed.size(), last);
    }
  }

  /** The first record does not count, because it shows whether re-encryption has begun. */
  private static boolean isOldRecord(String file, long last) {
    long number = RecordFile.numberOfEither(file);
    return number > 1 && number <= last - RECENT_RECORDS;
  }

  boolean hasLongHistory() {
    return lastRecord > RECENT_RECORDS;
  }

  /** Whether looking up so many records or copies in a mirror costs less than listing all. */
  boolean areFewRecords(int files) {
    return hasLongHistory() && files < lastRecord / 5;
  }

  /** Returns the directory, once it has all those of these files that are in the snapshot. */
  Path directoryWith(Collection<String> files) throws IOException {
    boolean hasAdded = false;
    for (String file : files) {
      if (isOldRecord(file, lastRecord)
          && metadata.containsKey(file)
          && !Files.exists(directory.resolve(file))) {
        link(store.resolve(file), directory.resolve(file));
        hasAdded = true;
      }
    }
    if (hasAdded) {
      requireSameKeys();
    }
    return directory;
  }

  /** A record must not reach the mirror without the key that it was re-encrypted with. */
  private void requireSameKeys() throws IOException {
    for (String keys : Layout.select(Layout.KEYS, metadata::containsKey)) {
      if (Files.mismatch(store.resolve(keys), directory.resolve(keys)) >= 0) {
        throw new MirrorUpdate.PackReplacedException();
      }
    }
  }

  private static long link(Path file, Path link) throws IOException {
    DirectoryOwner.createDirectories(Objects.requireNonNull(link.getParent()));
    try {
      Files.createLink(link, file);
    } catch (FileSystemException e) {
      Files.copy(file, link); // not every file system has hard links
    }
    return Files.size(link);
  }

  private static Map<String, Long> packs(BlobStore raw, Set<PackId> needed) throws IOException {
    Map<PackId, String> newest = new HashMap<>();
    Map<String, Long> sizes = new TreeMap<>();
    for (String file : Layout.select(raw.list(StoreFile.PACK.folder()), Layout::isPack)) {
      PackId id = StoreParity.pack(file);
      if (id != null && needed.contains(id)) {
        newest.merge(id, file, BinaryOperator.maxBy(EncryptedFiles.BY_EPOCH));
      }
    }
    for (String file : newest.values()) {
      try {
        sizes.put(file, raw.size(file));
      } catch (NoSuchFileException e) {
        // re-encrypted since the listing
      }
    }
    return sizes;
  }

  /** Those of some files that are packs which the store no longer needs, or their parity. */
  List<String> freed(Collection<String> files) {
    Set<String> parity = packs.keySet().stream().map(Layout::parityOf).collect(Collectors.toSet());
    return Layout.select(
        files,
        file ->
            (Layout.isPack(file) && !packs.containsKey(file))
                || (Layout.isParity(file) && !parity.contains(file)));
  }

  List<String> records() {
    return Layout.select(metadata.keySet(), Layout::isRecord);
  }
}
