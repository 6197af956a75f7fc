package io.intarsia.mirror.read;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.Reserve;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.cache.SpaceWatch;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A mirror as a read-only store. Its catalog, caches and live images are in a local directory. */
public final class MirrorLocation implements StoreBackend, AutoCloseable {
  private static final long MAX_CACHE_BYTES = 10L << 30;
  private static final double CACHE_SHARE = 0.25;
  private static final long RECORD_CACHE_BYTES = 1L << 30;

  private static final Duration KEY_CHECK_INTERVAL = Duration.ofMinutes(1);

  /** Includes the generation, and a nonce that each change renews. */
  private static final int KEY_HEADER_BYTES = 64;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final MirrorClient client;
  private final DiskServers diskServers;
  private final MetadataFiles metadata;
  private final CheckpointRecords records;
  private final String id;
  private final StoreBackend local;
  private final RangeCache cache;
  private final Downloads downloads;
  private final BlobStore scratch = new MemoryBlobs();
  private @Nullable SpaceWatch spaceWatch;

  /** Chooses the local directory for the store that a mirror turns out to hold. */
  @FunctionalInterface
  public interface StateDirectory {
    Path of(String storeId) throws IOException;
  }

  /** Opens a mirror, and takes over its source. */
  public static MirrorLocation open(
      MirrorSource source, StateDirectory state, Patience patience, Consumer<String> warnings)
      throws IOException {
    MirrorClient client = null;
    try {
      DiskServers servers = new DiskServers();
      client = new MirrorClient(source, new MirrorRetries(patience, servers, warnings));
      MirrorLocation location = new MirrorLocation(client, servers, state, warnings);
      if (!location.isComplete()) {
        warnings.accept(
            "the mirror %s is incomplete, so it may lack the newest versions: its first upload has not finished, or it has lost files"
                .formatted(source));
      }
      location.spaceWatch =
          SpaceWatch.start(
              location.cache.yieldingTo(
                  location.directory().toFile()::getUsableSpace, CACHE_SHARE));
      if (client.listing().find(keyFile()) != null) {
        Thread.ofPlatform()
            .daemon()
            .name("mirror-keys")
            .start(() -> Waits.untilInterrupted(location::watchKeys));
      }
      return location;
    } catch (IOException | RuntimeException e) {
      if (client != null) {
        client.close();
      }
      source.close();
      throw e;
    }
  }

  private MirrorLocation(
      MirrorClient client, DiskServers diskServers, StateDirectory state, Consumer<String> warnings)
      throws IOException {
    this.client = client;
    this.diskServers = diskServers;
    this.metadata = new MetadataFiles(client);
    metadata.prefetch("", file -> !file.contains("/"));
    client.schedule(new FutureTask<>(() -> client.listing().below(StoreFile.SEGMENT.folder())));
    this.id = readHeader(client, metadata).id();
    Path directory = state.of(id);
    for (String folder : List.of("sessions", "locks", "tmp")) {
      Files.createDirectories(
          directory.resolve(folder),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    this.local = StoreBackend.of(directory);
    local.coordination().sweep(); // no gc cleans up after killed commands here
    this.cache = new RangeCache(directory.resolve("cache/data"), MAX_CACHE_BYTES);
    this.downloads = new Downloads(cache, new DataFiles(client), client.backgroundThreads());
    RangeCache recordCache = new RangeCache(directory.resolve("cache/records"), RECORD_CACHE_BYTES);
    metadata.cacheRecordsIn(recordCache);
    this.records = new CheckpointRecords(client, metadata, recordCache, warnings);
    client.schedule(
        new FutureTask<>(() -> {
          cache.convertOldFiles();
          return true;
        }));
  }

  private static StoreHeader readHeader(MirrorClient client, MetadataFiles metadata)
      throws IOException {
    BlobStore headers = new MemoryBlobs();
    for (String file : StoreFile.HEADER.names()) {
      try {
        Blobs.write(headers, file, metadata.read(file));
      } catch (NoSuchFileException | DamagedException e) {
        // The other file decides.
      }
    }
    StoreHeader header = StoreHeader.stored(headers);
    if (header == null) {
      throw new LibraryException(
          client.source()
              + " is not a mirror, or its header is unreadable, damaged or from a later release");
    }
    return header;
  }

  private static String keyFile() {
    return EncryptedFiles.KEY_FILES.getFirst();
  }

  private void watchKeys() throws InterruptedException {
    while (!closed.await(KEY_CHECK_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
      try {
        followKeys();
      } catch (IOException | RuntimeException e) {
        DebugLog.retry("cannot look for new keys in the mirror", e);
      }
    }
  }

  /**
   * Catches up with an update that has changed the keys. A VM that reads only cached data would
   * otherwise never notice it, and keep writing under the old data key.
   */
  public void followKeys() throws IOException {
    byte[] known = Arrays.copyOf(metadata.read(keyFile()), KEY_HEADER_BYTES);
    client.refreshUnlessStartsWith(keyFile(), known);
  }

  /** Without this check, a mirror that has lost its last records would pass for an older one. */
  private boolean isComplete() throws IOException {
    String text;
    try {
      text =
          new String(metadata.read(MirrorListing.LAST_RECORD), StandardCharsets.US_ASCII).strip();
    } catch (NoSuchFileException | DamagedException e) {
      return e instanceof NoSuchFileException; // a plain copy of a store has no such file
    }
    long last = text.matches("\\d{1,16}") ? Long.parseLong(text) : -1;
    if (last > client.listing().lastRecord()) {
      // Looking for the record catches up with an update that has just finished.
      return Blobs.stampIfPresent(blobs(), RecordFile.key(last)) != BlobStore.ABSENT;
    }
    return last >= 0;
  }

  @Override
  public void requireComplete() throws IOException {
    if (!isComplete()) {
      throw new DamagedException(
          MirrorListing.LAST_RECORD, "the mirror is incomplete, and may lack the newest versions");
    }
  }

  @Override
  public DiskServers diskServers() {
    return diskServers;
  }

  @Override
  public boolean isMirror() {
    return true;
  }

  @Override
  public void prepare() throws IOException {
    throw ReadOnlyStoreException.ofMirror(name());
  }

  @Override
  public void requireOwn(String store) throws IOException {
    if (!store.equals(id)) {
      throw new LibraryException(name() + " has been replaced by the mirror of another store");
    }
  }

  @Override
  public boolean exists() {
    return true;
  }

  @Override
  public Coordination coordination() throws IOException {
    return local.coordination();
  }

  @Override
  public BlobStore blobs(String session) {
    return new MirrorBlobs(client, metadata, records, downloads, local.blobs(session), scratch);
  }

  @Override
  public BlobStore originals() {
    return new MirrorBlobs(client, metadata, null, downloads.originals(), local.blobs(), scratch);
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    long bytes = client.list(folder).values().stream().mapToLong(MirrorSource.Listed::size).sum();
    for (String below : MirrorSource.DATA_FOLDERS) {
      bytes += below.startsWith(folder) && !below.equals(folder) ? storedBytes(below) : 0;
    }
    boolean lacksRecords = folder.isEmpty() && client.listing().unlistedRecords() > 0;
    return bytes + (lacksRecords ? storedBytes(RecordFile.PREFIX) : 0);
  }

  @Override
  public Reserve reserve() {
    return local.reserve();
  }

  @Override
  public Path directory() {
    return local.directory();
  }

  @Override
  public String name() {
    return client.source().toString();
  }

  @Override
  public void close() {
    closed.countDown();
    if (spaceWatch != null) {
      spaceWatch.close();
    }
    client.close();
    downloads.close();
  }
}
