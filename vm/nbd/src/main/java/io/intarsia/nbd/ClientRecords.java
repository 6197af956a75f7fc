package io.intarsia.nbd;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.live.client.ClientFile;
import io.intarsia.live.client.Peer;
import io.intarsia.live.move.LocalClients;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records which disk each client got for an export name, for as long as that client may reconnect.
 * The files outlive the server. Specified in docs/internals/formats/nbd-clients.md. Thread-safe.
 */
public final class ClientRecords implements LocalClients {
  private static final long FOREVER = Long.MAX_VALUE;
  private static final Duration AFTER_CLOSE = Duration.ofMinutes(10);
  private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

  /** Takes the place of the disk of a client that has lost its claim. */
  private static final String REFUSED = "refused";

  private final Path directory;
  private final InstantSource clock;
  private final Consumer<String> log;
  private final Map<Key, Use> connected = new HashMap<>();

  /** How often the clients of each disk were refused, by its ID. */
  private final Map<String, Integer> refusals = new HashMap<>();

  private long nextSweepMillis;

  /** A client, and the export name that it asked for. */
  record Key(Peer peer, String name) {}

  /** The expiry is the one that the connections that have already ended require. */
  private record Use(String diskId, int connections, long expiresMillis) {}

  public ClientRecords(Path directory, Consumer<String> log) {
    this(directory, InstantSource.system(), log);
  }

  ClientRecords(Path directory, InstantSource clock, Consumer<String> log) {
    this.directory = directory;
    this.clock = clock;
    this.log = log;
  }

  /** The disk that the client must get; null if it is a new client. */
  synchronized @Nullable String diskId(Key key) throws IOException {
    Use use = use(key);
    return use == null ? null : use.diskId;
  }

  private @Nullable Use use(Key key) throws IOException {
    Use use = connected.get(key);
    ClientFile saved = use == null ? read(file(key)) : null;
    return saved == null ? use : new Use(saved.diskId(), 0, saved.expiresMillis());
  }

  /** Whether the client has lost its claim to a live image. */
  boolean isRefused(Key key) throws IOException {
    return REFUSED.equals(diskId(key));
  }

  /**
   * Call it before the client can read, because the server may be killed at any time. Returns a
   * number that differs from that of all clients of this disk that were refused before.
   */
  synchronized int connect(Key key, String diskId) throws IOException {
    sweep();
    Use use = Objects.requireNonNullElse(use(key), new Use(diskId, 0, 0));
    if (use.connections == 0 && use.expiresMillis != FOREVER) {
      save(key, diskId, FOREVER);
    }
    connected.put(key, new Use(use.diskId, use.connections + 1, use.expiresMillis));
    return refusals.getOrDefault(diskId, 0);
  }

  /** An orderly end does not cancel an earlier interruption, which may have been another VM's. */
  synchronized void disconnect(Key key, Disconnect how) {
    Use use = Objects.requireNonNull(connected.remove(key));
    long neededMillis =
        switch (how) {
          case REQUESTED -> 0;
          case CLOSED ->
              key.peer.process().isEmpty() ? clock.millis() + AFTER_CLOSE.toMillis() : FOREVER;
          case INTERRUPTED -> FOREVER;
        };
    boolean isForgotten = use.diskId.equals(REFUSED) && key.peer.process().isEmpty();
    long expiresMillis = isForgotten ? 0 : Math.max(use.expiresMillis, neededMillis);
    if (use.connections > 1) {
      connected.put(key, new Use(use.diskId, use.connections - 1, expiresMillis));
    } else if (expiresMillis != FOREVER) {
      save(key, use.diskId, expiresMillis);
    }
  }

  /** An unknown process stays refused only while it is connected, since others share its key. */
  @Override
  public synchronized void refuse(long origin) {
    String diskId = ClientFile.liveId(origin);
    refusals.merge(diskId, 1, Integer::sum);
    connected.replaceAll((key, use) -> use.diskId.equals(diskId) ? refused(key, use) : use);
  }

  /** Refuses one client, so that it cannot become the writer by reconnecting. */
  synchronized void refuse(Key key) {
    connected.computeIfPresent(key, this::refused);
  }

  private Use refused(Key key, Use use) {
    save(key, REFUSED, key.peer.process().isEmpty() ? 0 : FOREVER);
    return new Use(REFUSED, use.connections, 0);
  }

  /** Includes the clients of other servers that use the same directory. */
  @Override
  public synchronized boolean has(long origin) throws IOException {
    String diskId = ClientFile.liveId(origin);
    if (connected.values().stream().anyMatch(use -> use.diskId.equals(diskId))) {
      return true;
    }
    for (ClientFile client : ClientFile.ofLiveImages(directory, clock.millis())) {
      if (client.uses(origin)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public synchronized Collection<Set<Long>> disksByClient() {
    Map<Peer, Set<Long>> disks = new HashMap<>();
    connected.forEach((key, use) -> {
      Long origin = ClientFile.origin(use.diskId);
      if (origin != null) {
        disks.computeIfAbsent(key.peer, _ -> new HashSet<>()).add(origin);
      }
    });
    return disks.values();
  }

  Path file(Key key) {
    return directory.resolve(ClientFile.name(key.peer, key.name));
  }

  /** Only warns if it fails, because a full store must stay readable. */
  private void save(Key key, String diskId, long expiresMillis) {
    try {
      if (expiresMillis <= clock.millis()) {
        Files.deleteIfExists(file(key));
        return;
      }
      boolean outlivesHost = !key.peer.isLocal();
      DirectoryOwner.createDirectories(directory);
      AtomicFile.write(
          file(key),
          new ClientFile(file(key), key.peer, diskId, expiresMillis).text(),
          outlivesHost);
      if (outlivesHost) {
        DirectoryBlobs.syncDirectory(directory);
      }
    } catch (IOException e) {
      log.accept(
          "cannot record which disk a client of '%s' has (%s); stop that client before you restart this server"
              .formatted(key.name, e.getMessage()));
    }
  }

  private @Nullable ClientFile read(Path file) throws IOException {
    return ClientFile.read(file, clock.millis());
  }

  /** Deletes obsolete files, including those of servers that never returned. */
  private void sweep() {
    if (clock.millis() < nextSweepMillis || !Files.isDirectory(directory)) {
      return;
    }
    nextSweepMillis = clock.millis() + SWEEP_INTERVAL.toMillis();
    try {
      for (Path file : ClientFile.list(directory)) {
        ClientFile saved = read(file);
        if (saved == null || saved.peer().hasEnded()) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot delete the records of former NBD clients", e);
    }
  }
}
