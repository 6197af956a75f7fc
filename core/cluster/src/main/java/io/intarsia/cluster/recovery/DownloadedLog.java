package io.intarsia.cluster.recovery;

import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.store.error.DamagedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;

/** A verified local copy of a log, so that no transaction has to wait for the bucket. */
final class DownloadedLog implements Closeable {
  private static final int PART_BYTES = 8 << 20;

  private final LogFolder folder;
  private final NavigableMap<String, Long> sizes;
  private final ScratchDirectory directory;

  /** The snapshot, and then the entries. */
  private final Deque<String> names = new ArrayDeque<>();

  private DownloadedLog(LogFolder folder, Path temporary) throws IOException {
    this.folder = folder;
    this.sizes = folder.list("");
    this.directory = ScratchDirectory.create(temporary);
  }

  /** Downloads the last entry and all that it builds on, which leaves out abandoned timelines. */
  static DownloadedLog of(LogFolder folder, Path temporary) throws IOException {
    DownloadedLog log = new DownloadedLog(folder, temporary);
    try {
      log.downloadAll();
      return log;
    } catch (IOException | RuntimeException e) {
      log.close();
      throw e;
    }
  }

  private void downloadAll() throws IOException {
    String last =
        sizes.descendingKeySet().stream().filter(LogNames::isEntry).findFirst().orElse("");
    download(last);
    LogFile.Header header = verify(last);
    String snapshot = header.snapshot();
    // Only the entries reveal which of them are needed, so all are fetched first.
    Bucket.inParallel(
        sizes.subMap(snapshot, last).keySet().stream()
            .filter(name -> name.equals(snapshot) || LogNames.isEntry(name))
            .toList(),
        this::download);
    while (header.previous().compareTo(snapshot) > 0) {
      header = verify(header.previous());
    }
    verify(snapshot);
  }

  /** Does nothing if the object is missing. Thread-safe. */
  private void download(String name) throws IOException {
    String object = folder.object(name);
    Long size = sizes.get(name);
    if (size == null) {
      return;
    }
    try (OutputStream out = Files.newOutputStream(directory.file(name))) {
      for (long at = 0; at < size; at += PART_BYTES) {
        out.write(folder.bucket().read(object, at, (int) Math.min(PART_BYTES, size - at)));
      }
    } catch (NoSuchFileException e) {
      Files.deleteIfExists(directory.file(name));
    }
  }

  /** Checks a download, and makes it the start of the log. */
  private LogFile.Header verify(String name) throws IOException {
    String object = folder.object(name);
    if (!sizes.containsKey(name) || !Files.exists(directory.file(name))) {
      throw new DamagedException(object, "it is missing");
    }
    LogFile.Header header = read(name, _ -> {});
    boolean isLinked =
        LogNames.isSnapshot(name)
            || (LogNames.isSnapshot(header.snapshot()) && header.snapshot().compareTo(name) < 0);
    if (!isLinked
        || header.previous().compareTo(name) >= 0
        || !header.store().equals(folder.store())) {
      throw new DamagedException(object, "it does not belong at this place in the log");
    }
    names.addFirst(name);
    return header;
  }

  private LogFile.Header read(String name, Changes.Sink rows) throws IOException {
    try (InputStream in = Files.newInputStream(directory.file(name))) {
      return LogFile.read(folder.object(name), in, rows);
    }
  }

  String snapshot() {
    return names.getFirst();
  }

  String last() {
    return names.getLast();
  }

  /** Reads all rows, oldest first. */
  void replay(Changes.Sink rows) throws IOException {
    for (String name : names) {
      read(name, rows);
    }
  }

  @Override
  public void close() throws IOException {
    directory.close();
  }
}
