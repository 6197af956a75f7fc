package io.intarsia.live;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.OverlayEpochs;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Completes a key rotation for the live images. An open one moves to the new data key by itself,
 * and a closed one when it is opened. Each method returns its failures, which begin with the live
 * image's name.
 *
 * @param epoch of the new data key
 */
public record LiveRotation(LibraryServices library, int epoch) {
  private static final Duration POLL = Duration.ofMillis(200);

  /** A node reads the keys every second, and its silence is rounded to seconds. */
  private static final Duration NODE_DELAY = Duration.ofSeconds(2);

  /** Waits until no process on any host can write to a live image under an older key. */
  public List<String> awaitWriters(Duration patience) throws IOException {
    long startNanos = System.nanoTime();
    while (true) {
      Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
      List<String> behind = new ArrayList<>();
      for (LiveRecord live : library.liveRecords().list()) {
        String reason = live.isHere() ? whyBehindHere(live) : whyBehindElsewhere(live, waited);
        if (reason != null) {
          behind.add("live/" + live.name() + ": " + reason);
        }
      }
      if (behind.isEmpty() || waited.compareTo(patience) >= 0) {
        return behind;
      }
      Waits.await("the writers of live images", () -> Thread.sleep(POLL));
    }
  }

  /** A process takes the lock before it reads the keys. */
  private @Nullable String whyBehindHere(LiveRecord live) throws IOException {
    LiveDirectory directory = new LiveDirectory(library.directory());
    try {
      if (!LiveLock.isTaken(directory.of(live))
          || OverlayEpochs.of(directory.layers(live)).newest() >= epoch) {
        return null;
      }
    } catch (NoSuchFileException e) {
      return null; // it is being discarded
    }
    Owner owner = LiveLock.owner(directory.of(live));
    return (owner == null ? "a process" : owner.toString())
        + " still writes with an old key; give it a valid key, or restart it";
  }

  private @Nullable String whyBehindElsewhere(LiveRecord live, Duration waited) throws IOException {
    StoreHost host = library.liveRecords().host();
    LiveRecord.Home home = live.home();
    if (host == null
        || home == null
        || epoch == 1
        || KeyLease.hasReached(host.present(), live.id(), epoch)) {
      return null;
    }
    if (home.state() == LiveRecord.State.OPEN) {
      return "a process on %s still writes with an old key; give it a valid key, or restart it"
          .formatted(home.host());
    }
    return mayBeCutOff(host, home, live, waited)
        ? "%s does not respond, and may still write with an old key; start that host, or discard the live image"
            .formatted(home.host())
        : null;
  }

  /**
   * VMs keep running on a host that has lost the database, and a node even starts them. Such a host
   * still counts as present for a while, even after the leases of its disks have expired.
   */
  private static boolean mayBeCutOff(
      StoreHost host, LiveRecord.Home home, LiveRecord live, Duration waited) throws IOException {
    for (StoreNode node : host.nodes()) {
      if (node.isNode() && node.id().equals(home.id())) {
        if (node.isStopped()) {
          return false;
        }
        if (node.silence().plus(NODE_DELAY).compareTo(waited) > 0) {
          return true; // no heartbeat since the rotation
        }
      }
    }
    OverlayReports reports = host.reports();
    return reports != null
        && reports.read(List.of(live.id())).stream().anyMatch(each -> each.overlay().isOpen());
  }

  /**
   * Moves the writes that this host has under older keys into the store, with automatic commits.
   */
  public List<String> commitOldWrites() throws IOException {
    LiveDirectory directory = new LiveDirectory(library.directory());
    return new LiveSnapshots(library)
        .take(live -> OverlayEpochs.of(directory.layers(live)).oldest() < epoch);
  }
}
