package io.intarsia.remote.download;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Brings the cached archive of a large OSV feed up to date by fetching only its changed records. An
 * index exists only while the archive is complete.
 *
 * @param feed the directory of {@code all.zip}, {@code modified_id.csv} and each {@code ID.json}
 * @param entry the feed's directory in the cache
 */
record FeedChanges(WebClient client, WebAddress feed, Path entry, Download download) {
  /** A smaller archive costs less than a few requests. */
  private static final long MIN_ARCHIVE_BYTES = 4 << 20;

  /** Beyond this, the requests take longer than the largest archive. */
  private static final int MAX_CHANGES = 1000;

  private static final int MAX_FILE_BYTES = 32 << 20;

  private Path index() {
    return entry.resolve("index");
  }

  /** Is there while the archive differs from every one that the server has had. */
  private Path updatedMark() {
    return entry.resolve("updated");
  }

  private Path scratch() {
    return entry.resolve("changes");
  }

  /** Returns false if the archive must be revalidated or downloaded as a whole instead. */
  boolean apply(Progress progress) throws IOException {
    FileTrees.delete(scratch());
    if (!Files.exists(index()) || !Files.exists(download.file())) {
      return false;
    }
    try {
      Map<String, Long> known =
          new TreeMap<>(FeedIndex.parse(Files.readAllBytes(index())).seconds());
      Map<String, Long> listed = FeedIndex.parse(fetch("modified_id.csv")).seconds();
      List<String> changed =
          listed.entrySet().stream()
              .filter(each -> each.getValue() > known.getOrDefault(each.getKey(), Long.MIN_VALUE))
              .map(Map.Entry::getKey)
              .toList();
      // A list that lacks a record may be truncated, or older than the archive.
      if (changed.size() > MAX_CHANGES || !listed.keySet().containsAll(known.keySet())) {
        return false;
      }
      if (changed.isEmpty()) {
        return Files.exists(updatedMark()); // otherwise, a mirror may renew only its archive
      }
      fetchRecords(changed, known, progress);
      replaceRecords(changed, new FeedIndex(known));
      return true;
    } catch (LibraryException e) {
      DebugLog.ignored("cannot fetch the changes of a feed", e);
      return false;
    } finally {
      FileTrees.delete(scratch());
    }
  }

  private void fetchRecords(List<String> ids, Map<String, Long> known, Progress progress)
      throws IOException {
    Files.createDirectory(scratch());
    long remainingBytes = Files.size(download.file());
    progress.begin("downloading changed advisories", -1);
    try {
      for (String id : ids) {
        byte[] record = fetch(id + FeedIndex.SUFFIX);
        remainingBytes -= record.length;
        if (remainingBytes < 0) {
          throw new LibraryException("the changes are larger than the archive");
        }
        known.put(id, FeedIndex.modified(new ByteArrayInputStream(record)));
        Files.write(scratch().resolve(id + FeedIndex.SUFFIX), record);
        progress.advance(record.length);
      }
    } finally {
      progress.end();
    }
  }

  private byte[] fetch(String name) throws IOException {
    WebAddress address = feed.child(name);
    return new Backoff(client)
        .run(_ -> {
          try (Response response = client.get(address)) {
            if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) { // not worth a retry
              throw new LibraryException(address + " does not exist");
            }
            byte[] body = response.read(MAX_FILE_BYTES);
            if (body.length > MAX_FILE_BYTES) {
              throw new LibraryException(address + " is too large");
            }
            return body;
          }
        });
  }

  /** Writes a new file, so that other commands can go on reading the old one. */
  private void replaceRecords(List<String> ids, FeedIndex after) throws IOException {
    forget();
    download.distrust();
    Path archive = Files.move(download.file(), scratch().resolve("all.zip"));
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      for (String id : ids) {
        String name = id + FeedIndex.SUFFIX;
        Files.copy(scratch().resolve(name), zip.getPath(name), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Files.move(archive, download.file());
    Files.writeString(updatedMark(), "");
    AtomicFile.write(index(), after.csv(), true);
  }

  /** Call this before the archive is replaced or discarded. */
  void forget() throws IOException {
    Files.deleteIfExists(index());
    Files.deleteIfExists(updatedMark());
  }

  /** Call this once the archive has proved intact. */
  void remember() throws IOException {
    if (Files.exists(index()) || Files.size(download.file()) < MIN_ARCHIVE_BYTES) {
      return;
    }
    try {
      AtomicFile.write(index(), FeedIndex.ofArchive(download.file()).csv(), true);
    } catch (LibraryException e) {
      DebugLog.ignored("cannot index a feed", e);
    }
  }
}
