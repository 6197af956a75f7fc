package io.intarsia.library.mirror;

import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatus.Run;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.error.DamagedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The files in which a store keeps the status of its mirrors. A damaged one counts as missing.
 * Specified in docs/internals/formats/mirror.md.
 */
public record MirrorStatuses(Workspace workspace) {
  private static final String FOLDER = "mirrors/";
  private static final String SUFFIX = ".status";
  private static final int MAX_BYTES = 64 << 20;

  /**
   * @param contents null if unknown
   * @param dataKey the store's data key when its last complete update began; 1 if unknown
   */
  public record Entry(MirrorStatus status, @Nullable MirrorContents contents, int dataKey) {}

  /** Whether the store was ever mirrored or restored from a mirror, even if it has no status. */
  public boolean hasMirror() {
    return Files.isDirectory(workspace.directory().resolve(FOLDER));
  }

  /** Sorted by destination. Checks no permissions, and does not contact the mirrors. */
  public List<MirrorStatus> list() throws IOException {
    return entries().stream().map(Entry::status).toList();
  }

  /** Like {@link #list}, with the contents of each mirror. */
  public List<Entry> entries() throws IOException {
    if (!hasMirror()) {
      return List.of();
    }
    List<Entry> all = new ArrayList<>();
    for (String key : workspace.location().blobs().list(FOLDER)) {
      Entry entry = key.endsWith(SUFFIX) ? read(key) : null;
      if (entry != null) {
        all.add(entry);
      }
    }
    all.sort(Comparator.comparing(entry -> entry.status().destination()));
    return all;
  }

  /** The destinations that may lack this data key, and so still have older keys. */
  public List<String> before(int dataKey) throws IOException {
    return entries().stream()
        .filter(entry -> entry.dataKey() < dataKey)
        .map(entry -> entry.status().destination())
        .toList();
  }

  /** The number of the store's data key, for an {@link Entry}. */
  public int dataKey() throws IOException {
    return workspace.keys() instanceof KeyRing ring ? ring.epoch() : 1;
  }

  public @Nullable Entry find(String destination) throws IOException {
    return read(key(destination));
  }

  public void save(MirrorStatus status, @Nullable MirrorContents contents, int dataKey)
      throws IOException {
    Properties values = new Properties();
    values.setProperty("data-key", Integer.toString(dataKey));
    values.setProperty("destination", status.destination());
    values.setProperty("next-sample", Double.toString(status.nextSample()));
    Instant updated = status.updated();
    if (updated != null) {
      values.setProperty("updated", updated.toString());
    }
    if (!status.damaged().isEmpty()) {
      values.setProperty("damaged", String.join(" ", status.damaged()));
    }
    if (contents != null) {
      values.setProperty("contents", contents.encode());
    }
    put(values, "update", status.lastUpdate());
    put(values, "check", status.lastCheck());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    values.store(bytes, null);
    Blobs.write(workspace.store().parts().blobs(), key(status.destination()), bytes.toByteArray());
  }

  private static void put(Properties values, String name, @Nullable Run run) {
    if (run != null) {
      values.setProperty(name, run.time() + " " + run.result() + " " + run.message());
    }
  }

  private @Nullable Entry read(String key) throws IOException {
    BlobStore blobs = workspace.keys().blobs(workspace.location().blobs());
    Properties values = new Properties();
    try {
      values.load(new ByteArrayInputStream(Blobs.readAll(blobs, key, MAX_BYTES)));
      String destination = values.getProperty("destination", "");
      String updated = values.getProperty("updated");
      String damaged = values.getProperty("damaged", "");
      Run update = run(values.getProperty("update"));
      if (update == null || !key.equals(key(destination))) {
        return null;
      }
      MirrorStatus status =
          new MirrorStatus(
              destination,
              updated == null ? null : Instant.parse(updated),
              update,
              run(values.getProperty("check")),
              Double.parseDouble(values.getProperty("next-sample", "0")),
              damaged.isEmpty() ? List.of() : List.of(damaged.split(" ", -1)));
      String contents = values.getProperty("contents");
      return new Entry(
          status,
          contents == null ? null : MirrorContents.decode(contents),
          Integer.parseInt(values.getProperty("data-key", "1")));
    } catch (NoSuchFileException
        | DamagedException
        | IllegalArgumentException
        | DateTimeException e) {
      return null;
    }
  }

  private static @Nullable Run run(@Nullable String text) {
    String[] fields = text == null ? new String[0] : text.split(" ", 3);
    return fields.length < 3
        ? null
        : new Run(Instant.parse(fields[0]), Result.valueOf(fields[1]), fields[2]);
  }

  private static String key(String destination) {
    return FOLDER + UUID.nameUUIDFromBytes(destination.getBytes(StandardCharsets.UTF_8)) + SUFFIX;
  }
}
