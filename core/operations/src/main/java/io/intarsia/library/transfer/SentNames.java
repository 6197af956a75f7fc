package io.intarsia.library.transfer;

import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The names that a user sent to a store within the last day. Each call of {@link Transfer#put}
 * writes one file of names. If a file is lost, its data is simply sent again. Thread-safe.
 */
final class SentNames {
  private static final String FOLDER = "search/received/";
  private static final String END = ".names";
  private static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();
  private static final int ENTRY_BYTES = 2 * Fingerprint.LENGTH;

  private static final Map<String, SoftReference<SentNames>> CACHE = new ConcurrentHashMap<>();

  private final String user;
  private final Set<String> readFiles = new HashSet<>();
  private final NameSet names = new NameSet();

  /** The local names of objects in an encrypted store. */
  private final LocalNames localObjects = new LocalNames();

  /** A stored chunk or object, by its shared and local names. */
  record Entry(Fingerprint name, Fingerprint local) {}

  private SentNames(String user) {
    this.user = user;
  }

  /** The names that the workspace's user has sent so far. */
  static SentNames read(Workspace workspace) throws IOException {
    byte[] name = workspace.permissions().principal().name().getBytes(StandardCharsets.UTF_8);
    String user = Fingerprint.ofChunk(name, 0, name.length).toHex().substring(0, 32);
    String key = workspace.directory().toRealPath() + " " + user;
    SoftReference<SentNames> cached = CACHE.get(key);
    @Nullable SentNames known = cached == null ? null : cached.get();
    if (known == null) {
      known = new SentNames(user);
      CACHE.put(key, new SoftReference<>(known));
    }
    known.readNew(workspace.store());
    return known;
  }

  private synchronized void readNew(Store store) throws IOException {
    BlobStore blobs = store.parts().blobs();
    long oldest = store.parts().coordination().now().toEpochMilli() - RETENTION_MILLIS;
    for (String key : blobs.list(FOLDER)) {
      String[] parts = key.substring(FOLDER.length(), key.length() - END.length()).split("-", 3);
      if (parts.length < 3 || Long.parseLong(parts[1], 16) < oldest) {
        if (store.damages().isEmpty()) {
          blobs.delete(key);
        }
      } else if (parts[0].equals(user) && readFiles.add(key)) {
        try {
          read(blobs, key);
        } catch (NoSuchFileException | StoreException e) {
          // as if it had not been sent
        }
      }
    }
  }

  private void read(BlobStore blobs, String key) throws IOException {
    byte[] bytes = Blobs.readAll(blobs, key, Integer.MAX_VALUE);
    for (int at = 0; at + ENTRY_BYTES <= bytes.length; at += ENTRY_BYTES) {
      add(new Entry(Fingerprint.read(bytes, at), Fingerprint.read(bytes, at + Fingerprint.LENGTH)));
    }
  }

  private void add(Entry entry) {
    names.add(entry.name);
    if (!entry.local.equals(entry.name)) {
      localObjects.put(entry.name, entry.local);
    }
  }

  /** Records entries whose data is durable. */
  synchronized void save(Store store, List<Entry> entries) throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    String key =
        FOLDER
            + user
            + "-"
            + Long.toHexString(store.parts().coordination().now().toEpochMilli())
            + "-"
            + UUID.randomUUID()
            + END;
    byte[] bytes = new byte[entries.size() * ENTRY_BYTES];
    for (int i = 0; i < entries.size(); i++) {
      entries.get(i).name.write(bytes, i * ENTRY_BYTES);
      entries.get(i).local.write(bytes, i * ENTRY_BYTES + Fingerprint.LENGTH);
    }
    Blobs.writeLosable(store.parts().blobs(), key, bytes);
    readFiles.add(key);
    entries.forEach(this::add);
  }

  boolean contains(Fingerprint name) {
    return names.contains(name);
  }

  /** An object's local name in an encrypted store; null if it was not sent. */
  @Nullable Fingerprint localObject(Fingerprint name) {
    return localObjects.get(name);
  }
}
