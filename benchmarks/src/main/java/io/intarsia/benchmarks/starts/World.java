package io.intarsia.benchmarks.starts;

import io.intarsia.library.boot.BootRecorder;
import io.intarsia.library.boot.BootTrace;
import io.intarsia.store.range.ObjectRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The nodes, the store and what passed between them. */
final class World {
  private static final long SECOND = 1_000_000_000L;

  /** Filters are exchanged for so long after the last start. */
  private static final long AFTERWARDS = 60 * SECOND;

  final Events events = new Events();
  final Settings settings;
  final Random random;

  private final Line store = new Line(Settings.STORE_GIGABITS);
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final List<Long> starts = new ArrayList<>();
  private long storeBytes;
  private long peerBytes;
  private long wastedBytes;
  private long busy;

  World(Settings settings, long seed) {
    this.settings = settings;
    this.random = new Random(seed);
  }

  /** Starts one image on one node alone, and gives the trace of its boot. */
  static BootTrace trace(Boot boot) {
    World world = new World(Settings.of(1, 1).withoutPeers(), 0);
    Node node = new Node(0, world, Settings.NODE_GIGABITS);
    BootRecorder recorder = new BootRecorder(0, Long.MAX_VALUE);
    node.start(
        boot,
        BootTrace.EMPTY,
        offset -> recorder.read(offset, Boot.FRAME_BYTES, world.events.now()),
        () -> {});
    world.events.run();
    return recorder.trace();
  }

  Outcome run(Boot boot, BootTrace trace) {
    for (int i = 0; i < settings.nodes(); i++) {
      boolean slow = random.nextDouble() < settings.failing();
      Node node = new Node(i, this, Settings.NODE_GIGABITS / (slow ? 10 : 1));
      nodes.put(node.id, node);
      if (i < settings.holders()) {
        node.hold(boot);
      }
    }
    for (Node node : nodes.values()) {
      node.peers.members(nodes.keySet());
      if (settings.asksPeers()) {
        events.after(random.nextLong(Settings.EXCHANGE_NANOS), () -> exchange(node));
      }
      events.after(random.nextLong(settings.seconds() * SECOND), () -> start(node, boot, trace));
      if (random.nextDouble() < settings.failing()) {
        events.after(random.nextLong(settings.seconds() * SECOND), () -> node.dead = true);
      }
    }
    events.run();
    starts.sort(null);
    long failed = nodes.values().stream().filter(node -> !node.dead && !node.started).count();
    return new Outcome(starts, failed, storeBytes, peerBytes, wastedBytes, busy);
  }

  private void start(Node node, Boot boot, BootTrace trace) {
    if (node.dead) {
      return;
    }
    long began = events.now();
    node.start(
        boot,
        settings.fetchesAhead() ? trace : BootTrace.EMPTY,
        _ -> {},
        () -> {
          node.started = true;
          starts.add(events.now() - began);
        });
  }

  private void exchange(Node node) {
    if (node.dead || events.now() > settings.seconds() * SECOND + AFTERWARDS) {
      return;
    }
    node.askFilters();
    events.after(Settings.EXCHANGE_NANOS, () -> exchange(node));
  }

  Node node(String id) {
    Node node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException(id);
    }
    return node;
  }

  /** The store sends a range over its own line and the node's. */
  void readStore(ObjectRange range, Line down, Runnable arrived) {
    storeBytes += range.length();
    long now = events.now();
    long stream = (long) (range.length() * 8 / Settings.STREAM_GIGABITS);
    long sent = Math.max(store.pass(now, range.length()), now + stream) + settings.storeLatency();
    events.after(
        sent - now, () -> events.after(down.passArrived(sent, range.length()) - sent, arrived));
  }

  void fromPeer(long bytes) {
    peerBytes += bytes;
  }

  void wasted(long bytes) {
    wastedBytes += bytes;
  }

  void busy() {
    busy++;
  }
}
