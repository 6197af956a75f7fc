package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.OrphanedOverlay;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs beside a server of live images. It reports this host's uncommitted writes even while no disk
 * is open, and warns of live images that the host has lost. It does nothing unless the store is
 * shared.
 */
public final class LiveWatch implements Closeable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final LibraryServices library;
  private final Consumer<String> warnings;
  private final OverlayReporter reporter;
  private final Closeable presence;
  private final CountDownLatch closing = new CountDownLatch(1);
  private List<String> warned = List.of();

  private LiveWatch(LibraryServices library, Consumer<String> warnings) throws IOException {
    this.library = library;
    this.warnings = warnings;
    this.reporter = new OverlayReporter(library);
    this.presence = reporter.attend();
  }

  /** Fails on a cloned host. */
  public static LiveWatch start(LocalServices library, Consumer<String> warnings)
      throws IOException {
    LiveWatch watch = new LiveWatch(library, warnings);
    StoreHost host = library.liveRecords().host();
    if (host != null) {
      Thread.ofPlatform()
          .daemon()
          .name("live-watch")
          .start(() -> Waits.untilInterrupted(() -> watch.run(host)));
    }
    return watch;
  }

  private void run(StoreHost host) throws InterruptedException {
    String checked = null;
    do {
      String last = host.lastRecordSeen();
      try {
        if (!last.equals(checked)) {
          check();
          checked = last;
        }
      } catch (IOException | RuntimeException e) {
        DebugLog.ignored("cannot look for lost live images", e);
      }
    } while (!closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
  }

  private void check() throws IOException {
    List<String> losses = new ArrayList<>();
    LiveDirectory directory = new LiveDirectory(library.directory());
    // Read before the records, because a commit deletes layers only after it has written its
    // record.
    Map<Long, Integer> firstLayers = new HashMap<>();
    for (long id : directory.ids()) {
      firstLayers.put(id, OverlayFiles.of(LiveDirectory.layers(directory.of(id))).firstLayer());
    }
    LiveOrigins origins = library.liveRecords().origins();
    for (LiveRecord live : origins.images()) {
      if (live.isHere() && firstLayers.getOrDefault(live.id(), 0) > live.firstLayer()) {
        losses.add(
            "the store has lost a commit of the live image '%s'; run 'intarsia repair' on this host to restore it"
                .formatted(live.name()));
      }
      if (live.isHere()
          && live.formerName() != null
          && (!origins.isRedundant(live) || LiveDirectory.hasWrites(directory.of(live)))) {
        losses.add(
            "the live image '%s' was taken over or discarded by another host; this host keeps its writes as '%s'"
                .formatted(live.formerName(), live.name()));
      }
    }
    for (OrphanedOverlay orphan : new Orphans(library, directory).list()) {
      LiveRecord live = orphan.live();
      losses.add(
          orphan.key() == null
              ? "the store has no record of the uncommitted writes '%s'; this host keeps them"
                  .formatted(live.name())
              : "the live image '%s' was discarded by another host; to save its writes, run 'intarsia commit %s'"
                  .formatted(live.formerName(), live.name()));
    }
    losses.stream().filter(loss -> !warned.contains(loss)).forEach(warnings);
    warned = losses;
    directory.deleteDiscarded(library.liveRecords());
  }

  /**
   * Call before a server disconnects its clients, which may wait for it to restart. Other hosts
   * then see their disks as open for another 30 seconds.
   */
  public void stopping() {
    StoreHost host = library.liveRecords().host();
    if (host != null) {
      host.keepUses();
    }
  }

  @Override
  public void close() throws IOException {
    closing.countDown();
    try (presence) {
      reporter.sendLast();
    } catch (IOException e) {
      DebugLog.ignored("cannot send the last report on the live images", e);
    }
  }
}
