package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.library.live.MovedDisk;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A takeover for which the node of the live image's host first commits all writes. */
record PlannedTakeover(LibraryServices library) {
  /** The commit may have to upload a whole disk. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofHours(12);

  private static final Duration HAND_OVER_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration GONE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Moves the disks of a VM. Returns false if their host has no node to ask.
   *
   * @throws LibraryException if a VM uses the live image, or the commit fails
   */
  boolean tryMove(List<LiveRecord> disks) throws IOException {
    LiveRecord live = disks.getFirst();
    List<Long> ids = disks.stream().map(LiveRecord::id).toList();
    StoreHost here = library.liveRecords().host();
    LiveRecord.Home home = live.home();
    if (here == null
        || home == null
        || (live.isHere() && Collections.disjoint(WriterHost.all(library), ids))) {
      return false;
    }
    try {
      // A frozen host must not keep the command waiting for as long as a commit may take. One that
      // seems gone may only have lost the database.
      NodeMessage.of(NodeMessage.Type.HAS_CLIENT, here.id(), ids)
          .send(
              here.calls(),
              home.id(),
              home.state() == LiveRecord.State.GONE ? GONE_TIMEOUT : TIMEOUT);
    } catch (IOException e) {
      DebugLog.ignored("the host of a live image has no node that answers", e);
      return false;
    }
    List<MovedDisk> surrendered = new ArrayList<>();
    LiveOrigins origins = library.liveRecords().origins();
    for (LiveRecord disk : disks) {
      Long size = surrender(here, home, disk, origins.of(disk));
      if (size == null) {
        return true;
      }
      surrendered.add(new MovedDisk(disk, size));
    }
    new Moves(library).moveHere(surrendered, Move.COMMITTED, () -> {});
    try {
      NodeMessage.of(NodeMessage.Type.MOVED, here.id(), ids).send(here.calls(), home.id(), TIMEOUT);
    } catch (IOException e) {
      DebugLog.ignored("the former host will notice the takeover by itself", e);
    }
    return true;
  }

  /** Returns the disk's size, or null if a hand-over has brought it here meanwhile. */
  private @Nullable Long surrender(
      StoreHost here, LiveRecord.Home home, LiveRecord live, long origin) throws IOException {
    long deadline = System.nanoTime() + HAND_OVER_TIMEOUT.toNanos();
    NodeMessage surrender =
        NodeMessage.of(NodeMessage.Type.SURRENDER, here.id(), List.of(live.id()));
    NodeReply reply = surrender.send(here.calls(), home.id(), COMMIT_TIMEOUT);
    while (!reply.isDone()) {
      // This host's own node may be moving it, for a VM that has migrated here.
      LiveRecord now = library.liveRecords().origins().find(origin);
      if (now != null && now.id() != live.id() && now.isHere()) {
        return null;
      }
      if (reply.status() != NodeReply.Status.TRY_AGAIN || System.nanoTime() - deadline > 0) {
        break;
      }
      Waits.await("a hand-over", () -> Thread.sleep(POLL));
      reply = surrender.send(here.calls(), home.id(), COMMIT_TIMEOUT);
    }
    return reply.orThrow().value();
  }
}
