package io.intarsia.mirror.read;

import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.MirrorSource.Listed;
import io.intarsia.mirror.read.MirrorSource.Range;
import io.intarsia.store.StoreFile;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a mirror at one time. Data folders are listed on first use. That is later than the
 * records, so they have all that the records need. A current checkpoint stands in for the listing
 * of the records. Thread-safe.
 */
final class MirrorListing {
  static final String LAST_RECORD = "last-record";

  private static final String INDEX = StoreFile.SEGMENT.folder();

  /** Crypt reads whole blocks and SFTP reads ahead, so the end of a file is easier to deliver. */
  private static final int TAIL_BYTES = 128 << 10;

  private final MirrorSource source;
  private final NavigableMap<String, Listed> metadata;
  private final @Nullable FoundCheckpoint checkpoint;
  private final Map<String, FutureTask<Map<String, Listed>>> folders = new ConcurrentHashMap<>();

  /** Fails if there is no header, as when the mirror's disk is not mounted. */
  MirrorListing(MirrorSource source) throws IOException {
    this.source = source;
    this.metadata = new TreeMap<>(source.listMetadata());
    metadata
        .keySet()
        .removeIf(file ->
            !isMirrored(file) && !file.equals(LAST_RECORD) && !file.startsWith(Checkpoint.FOLDER));
    requireHeader(metadata);
    this.checkpoint = FoundCheckpoint.in(source, metadata);
    if (unlistedRecords() == 0) {
      metadata.putAll(listRecords(Long.MAX_VALUE));
    }
  }

  private Map<String, Listed> listRecords(long last) throws IOException {
    Map<String, Listed> files = new TreeMap<>(source.listRecords());
    if (files.isEmpty()) {
      requireHeader(source.listMetadata()); // an unmounted disk looks empty too
      files.putAll(source.listRecords());
    }
    files.keySet().removeIf(file -> !isMirrored(file) || RecordFile.numberOfEither(file) > last);
    return files;
  }

  @Nullable Checkpoint checkpoint() {
    return checkpoint == null ? null : checkpoint.head();
  }

  /** The number of records if a current checkpoint has them all; otherwise 0. */
  long unlistedRecords() {
    return checkpoint != null && checkpoint.isCurrent() ? checkpoint.head().last() : 0;
  }

  private boolean isListedOnUse(String path) {
    return isData(path) || (unlistedRecords() > 0 && path.startsWith(RecordFile.PREFIX));
  }

  private void requireHeader(Map<String, Listed> files) throws NoMirrorException {
    if (StoreFile.HEADER.names().stream().noneMatch(files::containsKey)) {
      throw new NoMirrorException(source);
    }
  }

  static boolean isMirrored(String file) {
    StoreFile kind = StoreFile.of(file);
    return kind != null && kind.isMirrored();
  }

  static boolean isData(String path) {
    return MirrorSource.DATA_FOLDERS.stream().anyMatch(path::startsWith);
  }

  static String folderOf(String file) {
    return file.substring(0, file.lastIndexOf('/') + 1);
  }

  @Nullable Listed find(String file) throws IOException {
    if (unlistedRecords() > 0 && RecordFile.numberOfEither(file) > unlistedRecords()) {
      return null;
    }
    return (isListedOnUse(file) ? below(folderOf(file)) : metadata).get(file);
  }

  /** The files below a folder, sorted. Data folders are included only if they are asked for. */
  Map<String, Listed> below(String folder) throws IOException {
    if (!isListedOnUse(folder)) {
      return metadata.subMap(folder, folder + Character.MAX_VALUE);
    }
    var listing = folders.computeIfAbsent(folder, _ -> new FutureTask<>(() -> list(folder)));
    listing.run();
    try {
      return Threads.await(listing);
    } catch (IOException e) {
      folders.remove(folder, listing);
      throw e;
    }
  }

  private Map<String, Listed> list(String folder) throws IOException {
    if (folder.equals(RecordFile.PREFIX)) {
      return listRecords(unlistedRecords()); // the listed index may lack the data of later ones
    }
    boolean isNested =
        folder.equals(StoreFile.PACK.folder()) || folder.equals(StoreFile.PARITY.folder());
    Map<String, Listed> files = new TreeMap<>();
    Map<String, Long> sizes = source.list(folder);
    if (sizes.isEmpty() && folder.equals(INDEX)) {
      requireHeader(source.listMetadata()); // an unmounted disk looks empty too
      sizes = source.list(folder);
    }
    sizes.forEach((name, size) -> {
      String file = folder + (isNested ? name.replaceFirst("^..", "$0/$0") : name);
      if (isMirrored(file)) {
        files.put(file, new Listed(size, ""));
      }
    });
    return files;
  }

  /** Makes the next use of a data folder list it again. */
  void forget(String folder) {
    folders.remove(folder);
  }

  /**
   * A few ranges that are at least as hard to deliver as this one. For data they are in the same
   * file, because a provider at its cap may still serve other files.
   */
  List<Range> similarTo(Range range) {
    long size = range.fileSize();
    if (isData(range.file())) {
      return LongStream.of(size / 8, size / 4, size / 2)
          .filter(at -> at < range.position() || at + range.length() + TAIL_BYTES <= size)
          .mapToObj(at -> new Range(range.file(), size, at, range.length()))
          .toList();
    }
    return metadata.entrySet().stream()
        .filter(other -> other.getValue().size() >= size && !other.getKey().equals(range.file()))
        .limit(3)
        .map(other -> new Range(other.getKey(), other.getValue().size(), 0, range.length()))
        .toList();
  }

  /** An update changes the index before it deletes any pack. */
  boolean isIndexCurrent() throws IOException {
    return below(INDEX).equals(list(INDEX));
  }

  boolean hasSameMetadata(MirrorListing other) {
    return metadata.equals(other.metadata);
  }

  /** Changes with each update of the mirror. */
  String updateTime() {
    return metadata.getOrDefault(LAST_RECORD, new Listed(0, "")).time();
  }

  long lastRecord() throws IOException {
    if (unlistedRecords() > 0) {
      return unlistedRecords();
    }
    return below(RecordFile.PREFIX).keySet().stream()
        .mapToLong(RecordFile::numberOfEither)
        .max()
        .orElse(0);
  }
}
