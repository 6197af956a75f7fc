package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.OverlayReports.Overlay;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures this host's overlays for the other hosts, if there are any. Thread-safe. */
final class OverlayReporter {
  /** Trimmed and zeroed blocks take no space, but are uncommitted writes too. */
  private static final long MIN_BYTES = 4096;

  /** Measuring visits every extent. If it takes this long, heartbeats reuse its result. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Heartbeats spend at most 1/n of the time on an overlay that keeps changing. */
  private static final int PAUSE_FACTOR = 400;

  private final LibraryServices library;
  private final LiveDirectory directory;
  private final Map<Long, Measurement> slow = new ConcurrentHashMap<>();

  /** The live images that a client may still use when this process has ended. */
  private volatile Set<Long> awaited = Set.of();

  private record Measurement(OverlayFiles files, long bytes, long dueNanos) {
    boolean holdsFor(OverlayFiles now) {
      return now.equals(files)
          || (now.firstLayer() == files.firstLayer() && System.nanoTime() - dueNanos < 0);
    }
  }

  OverlayReporter(LibraryServices library) {
    this.library = library;
    this.directory = new LiveDirectory(library.directory());
  }

  private @Nullable OverlayReports reports() {
    return library.liveRecords().reports();
  }

  /** Sends heartbeats with reports until the result is closed. Fails on a cloned host. */
  Closeable attend() throws IOException {
    StoreHost host = library.liveRecords().host();
    if (host != null) {
      host.requireUnique();
    }
    OverlayReports reports = reports();
    if (reports != null) {
      reports.sendWithHeartbeats(this::measureAll);
    }
    return library.liveRecords().attend();
  }

  /** Reports one overlay now, because no heartbeat may follow. */
  void send(long id) {
    OverlayReports reports = reports();
    if (reports != null) {
      reports.send(() -> Files.exists(directory.of(id)) ? List.of(measure(id, null)) : List.of());
    }
  }

  /** The last report of a server. It vouches for no live image that a client may come back to. */
  void sendLast() throws IOException {
    OverlayReports reports = reports();
    if (reports == null) {
      return;
    }
    AbsentUsers users = new AbsentUsers(library);
    Set<Long> used = new HashSet<>();
    for (LiveRecord live : library.liveRecords().list()) {
      if (users.of(live) != null) {
        used.add(live.id());
      }
    }
    awaited = used;
    reports.send(this::measureAll);
  }

  void forget(long id) throws IOException {
    OverlayReports reports = reports();
    if (reports != null) {
      reports.forget(id);
    }
  }

  private List<Overlay> measureAll() throws IOException {
    List<Long> ids = directory.ids();
    slow.keySet().retainAll(Set.copyOf(ids));
    List<Overlay> all = new ArrayList<>();
    for (long id : ids) {
      all.add(measure(id, slow.get(id)));
    }
    return all;
  }

  private Overlay measure(long id, @Nullable Measurement earlier) throws IOException {
    boolean isOpen = awaited.contains(id) || LiveLock.owner(directory.of(id)) != null;
    OverlayFiles files = OverlayFiles.of(LiveDirectory.layers(directory.of(id)));
    Instant lastWrite = files.lastWrite();
    if (lastWrite == null) {
      return new Overlay(id, files.firstLayer(), 0, Duration.ZERO, isOpen);
    }
    long bytes = earlier != null && earlier.holdsFor(files) ? earlier.bytes : count(id, files);
    Duration age = Duration.between(lastWrite, Instant.now());
    return new Overlay(
        id, files.firstLayer(), bytes, age.isNegative() ? Duration.ZERO : age, isOpen);
  }

  private long count(long id, OverlayFiles files) throws IOException {
    long start = System.nanoTime();
    long bytes =
        Math.max(MIN_BYTES, LayeredDisk.writtenBytes(LiveDirectory.layers(directory.of(id))));
    long nanos = System.nanoTime() - start;
    if (nanos > SLOW_NANOS) {
      slow.put(id, new Measurement(files, bytes, start + PAUSE_FACTOR * nanos));
    } else {
      slow.remove(id);
    }
    return bytes;
  }
}
