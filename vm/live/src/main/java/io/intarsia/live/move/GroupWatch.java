package io.intarsia.live.move;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.OlderNodesException;
import io.intarsia.live.LiveStates;
import io.intarsia.live.WriterHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records which of this host's disks belong to one VM. Disks that a client has open together are
 * joined at once. A VM opens and closes them one by one, so a group is split only after a delay.
 * While nothing changes, this sends no request to the store.
 */
final class GroupWatch {
  private static final Duration POLL = Duration.ofMillis(500);

  private final MoveContext node;
  private final long delayNanos;

  /** Null before the first look. */
  private @Nullable Uses seen;

  /** When to look again even if nothing has changed; null if there is no need. */
  private @Nullable Long dueNanos;

  /** When each pending split was first seen. */
  private Map<Set<Long>, Long> pending = Map.of();

  private boolean seesOlderNodes;

  /**
   * @param clients the origins of each client's disks
   * @param forwarded the ids of the disks that other hosts use
   */
  private record Uses(Set<Set<Long>> clients, List<Long> forwarded, String lastRecord) {}

  private GroupWatch(MoveContext node, Duration delay) {
    this.node = node;
    this.delayNanos = delay.toNanos();
  }

  static void start(MoveContext node, Duration delay, CountDownLatch closing) {
    GroupWatch watch = new GroupWatch(node, delay);
    Thread.ofPlatform()
        .daemon()
        .name("disk-groups")
        .start(() -> Waits.untilInterrupted(() -> watch.run(closing)));
  }

  private void run(CountDownLatch closing) throws InterruptedException {
    while (!closing.await(POLL.toMillis(), TimeUnit.MILLISECONDS) && !node.isStopping().get()) {
      try {
        poll();
      } catch (OlderNodesException e) {
        if (!seesOlderNodes) {
          seesOlderNodes = true;
          node.log().accept("cannot record which disks belong to one VM yet: " + e.getMessage());
        }
      } catch (IOException | RuntimeException e) {
        DebugLog.retry("cannot record which disks belong to one VM", e);
      }
    }
  }

  private void poll() throws IOException {
    Uses uses =
        new Uses(
            node.clients().disksByClient().stream().map(Set::copyOf).collect(Collectors.toSet()),
            WriterHost.all(node.library()),
            node.host().lastRecordSeen());
    long now = System.nanoTime();
    if (uses.equals(seen) && (dueNanos == null || now - dueNanos < 0)) {
      return;
    }
    seen = uses;
    dueNanos = now + delayNanos;
    if (uses.clients().isEmpty() && uses.forwarded().isEmpty()) {
      pending = Map.of();
      dueNanos = null;
    } else if (update(uses, now)) {
      dueNanos = null;
    }
  }

  /** Returns whether the records already agreed with the uses. */
  private boolean update(Uses uses, long nowNanos) throws IOException {
    LiveOrigins origins = node.records().origins();
    List<LiveRecord> here = origins.images().stream().filter(LiveRecord::isHere).toList();
    GroupPlan plan = plan(uses, origins, here);
    Set<Long> unused = plan.unused();
    Set<Long> kept = new HashSet<>();
    for (LiveRecord live : select(here, unused)) {
      if (node.clients().has(origins.of(live))
          || new LiveStates(node.library()).of(live).image().mayHaveWrites()) {
        kept.add(live.id());
      }
    }
    Map<Set<Long>, Long> before = pending;
    pending = new HashMap<>();
    plan.splits(kept).forEach(part -> pending.put(part, before.getOrDefault(part, nowNanos)));
    List<Set<Long>> due = plan.joins();
    for (Set<Long> ids : due) {
      align(select(here, ids));
    }
    if (due.isEmpty()) {
      due =
          pending.entrySet().stream()
              .filter(split -> nowNanos - split.getValue() >= delayNanos)
              .map(Map.Entry::getKey)
              .toList();
    }
    for (Set<Long> ids : due) {
      node.requireWritableStore();
      node.records().group(select(here, ids));
      seesOlderNodes = false;
    }
    return due.isEmpty() && pending.isEmpty() && unused.isEmpty();
  }

  /** Disks that have arrived one by one were committed at different instants. */
  private void align(List<LiveRecord> disks) throws IOException {
    if (!seesOlderNodes && disks.stream().anyMatch(LiveRecord::hasAutomaticCommit)) {
      node.requireWritableStore();
      node.images().commitPrivately(disks.stream().map(LiveRecord::name).toList());
    }
  }

  private GroupPlan plan(Uses uses, LiveOrigins origins, List<LiveRecord> here) throws IOException {
    Map<String, Set<Long>> writers = new HashMap<>();
    for (long id : uses.forwarded()) {
      WriterHost writer = WriterHost.read(node.library(), id);
      if (writer != null) {
        writers.computeIfAbsent(writer.host(), _ -> new HashSet<>()).add(id);
      }
    }
    List<Set<Long>> clients = new ArrayList<>();
    for (Set<Long> disks : uses.clients()) {
      clients.add(
          here.stream()
              .filter(live -> disks.contains(origins.of(live)))
              .map(LiveRecord::id)
              .filter(id -> !uses.forwarded().contains(id))
              .collect(Collectors.toSet()));
    }
    List<Set<Long>> groups =
        node.records().groups().stream()
            .filter(group -> group.stream().anyMatch(LiveRecord::isHere))
            .map(group -> group.stream().map(LiveRecord::id).collect(Collectors.toSet()))
            .toList();
    return new GroupPlan(groups, clients, List.copyOf(writers.values()));
  }

  private static List<LiveRecord> select(List<LiveRecord> all, Set<Long> ids) {
    return all.stream().filter(live -> ids.contains(live.id())).toList();
  }
}
