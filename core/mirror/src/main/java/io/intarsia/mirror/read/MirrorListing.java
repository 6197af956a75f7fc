package io.intarsia.mirror.read;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import io.intarsia.mirror.read.MirrorSource.Listed;
import io.intarsia.store.StoreFile;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * The files of a mirror at one time. Data folders are listed on first use. That is later than the
 * records, so they have all that the records need. Thread-safe.
 */
final class MirrorListing {
  static final String LAST_RECORD = "last-record";

  private static final String INDEX = StoreFile.SEGMENT.folder();

  private final MirrorSource source;
  private final NavigableMap<String, Listed> metadata;
  private final Map<String, FutureTask<Map<String, Listed>>> folders = new ConcurrentHashMap<>();

  /** Fails if there is no header, as when the mirror's disk is not mounted. */
  MirrorListing(MirrorSource source) throws IOException {
    this.source = source;
    this.metadata = new TreeMap<>(source.listMetadata());
    metadata.keySet().removeIf(file -> !isMirrored(file) && !file.equals(LAST_RECORD));
    if (StoreFile.HEADER.names().stream().noneMatch(metadata::containsKey)) {
      throw new LibraryException(
          "there is no mirror in %s; check the path with 'rclone lsf %1$s'".formatted(source));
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
    return (isData(file) ? below(folderOf(file)) : metadata).get(file);
  }

  /** The files below a folder, sorted. Data folders are included only if they are asked for. */
  Map<String, Listed> below(String folder) throws IOException {
    if (!isData(folder)) {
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
    boolean isNested =
        folder.equals(StoreFile.PACK.folder()) || folder.equals(StoreFile.PARITY.folder());
    Map<String, Listed> files = new TreeMap<>();
    source
        .list(folder)
        .forEach((name, size) -> {
          String file = folder + (isNested ? name.replaceFirst("^..", "$0/$0") : name);
          if (isMirrored(file)) {
            files.put(file, new Listed(size, ""));
          }
        });
    return files;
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
    return below(RecordFile.PREFIX).keySet().stream()
        .mapToLong(RecordFile::numberOfEither)
        .max()
        .orElse(0);
  }
}
