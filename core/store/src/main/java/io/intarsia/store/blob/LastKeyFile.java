package io.intarsia.store.blob;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last key of a directory, which a file system can find only by listing all names. The
 * cache is valid until anything creates or deletes a file in that directory. Specified in
 * docs/internals/formats/record.md.
 */
record LastKeyFile(Path root, BlobStore blobs, String prefix) {
  private static final int MAX_BYTES = 1024;

  /** Returns null if the cache is missing, damaged or stale. */
  @Nullable String read() {
    try {
      String line = new String(Blobs.readAll(blobs, file(), MAX_BYTES), StandardCharsets.UTF_8);
      String key = line.split(" ", 2)[0];
      return line.equals(line(key)) && blobs.exists(key) ? key : null;
    } catch (IOException e) {
      return null; // the listing reports any error that matters
    }
  }

  /** Failures are ignored: without the cache, the directory is listed. */
  void write(String key) {
    try (BlobWriter writer = blobs.createLosable(file())) {
      byte[] line = line(key).getBytes(StandardCharsets.UTF_8);
      writer.write(line, 0, line.length);
      writer.commit();
    } catch (IOException e) {
      return;
    }
  }

  private String file() {
    return "locks/" + prefix.replace("/", "") + ".last";
  }

  private String line(String key) throws IOException {
    String text = key + " " + blobs.stamp(prefix) + " " + changeTimeNanos();
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return text + " " + checksum.getValue() + "\n";
  }

  /** A restore can set the directory's modification time back, but not its change time. */
  private long changeTimeNanos() throws IOException {
    return root.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? ((FileTime) Files.getAttribute(root.resolve(prefix), "unix:ctime"))
            .to(TimeUnit.NANOSECONDS)
        : 0;
  }
}
