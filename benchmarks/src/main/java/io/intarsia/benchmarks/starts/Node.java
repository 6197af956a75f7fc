package io.intarsia.benchmarks.starts;

import io.intarsia.cluster.peer.FetchStep;
import io.intarsia.cluster.peer.FilterShape;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.cluster.peer.RangeFilter;
import io.intarsia.library.boot.BootTrace;
import io.intarsia.store.range.ObjectRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A node: it reads ranges for its guest, and gives them to others. */
final class Node {
  private static final FilterShape SHAPE = FilterShape.of(1024, 0.01);

  final String id;
  final Peers peers;
  private final RangeFilter filter = new RangeFilter(SHAPE);
  boolean dead;
  boolean started;

  private final int place;
  private final World world;
  private final Line up;
  private final Line down;
  private final Set<ObjectRange> held = new HashSet<>();
  private final Map<ObjectRange, List<Runnable>> waiting = new HashMap<>();

  /** How many ranges each neighbour had when it sent its filter. */
  private final Map<String, Integer> filters = new HashMap<>();

  private int uploads;

  Node(int number, World world, double gigabits) {
    this.id = "node-" + number;
    this.place = number / Settings.NODES_IN_A_PLACE;
    this.world = world;
    this.peers = new Peers(id, SHAPE);
    this.up = new Line(gigabits);
    this.down = new Line(gigabits);
  }

  /** Has the image from the beginning. */
  void hold(Boot boot) {
    for (Boot.Read read : boot.reads()) {
      held.add(read.range());
      filter.add(read.range());
    }
  }

  /** Asks the neighbours for their filters, apart from those that have not changed. */
  void askFilters() {
    for (String neighbour : peers.neighbours()) {
      Node other = world.node(neighbour);
      Integer state = other.held.size();
      if (!other.dead && !state.equals(filters.put(neighbour, state))) {
        peers.filter(neighbour, other.filter.toBytes());
      }
    }
  }

  /**
   * Starts the image.
   *
   * @param recorder learns where frames begin that the guest reads
   */
  void start(Boot boot, BootTrace trace, LongConsumer recorder, Runnable atLogin) {
    read(new Start(boot, boot.named(trace).iterator(), recorder, atLogin), 0);
  }

  /**
   * A start under way.
   *
   * @param ahead what is still to be fetched ahead
   */
  private record Start(
      Boot boot, Iterator<ObjectRange> ahead, LongConsumer recorder, Runnable atLogin) {}

  private void fetchAhead(Iterator<ObjectRange> ahead) {
    if (ahead.hasNext()) {
      fetch(ahead.next(), false, () -> fetchAhead(ahead));
    }
  }

  private void read(Start start, int index) {
    if (dead) {
      return;
    }
    if (index == Boot.DESCRIPTIONS) {
      for (int i = 0; i < Settings.AHEAD; i++) {
        fetchAhead(start.ahead);
      }
    }
    if (index == start.boot.reads().size()) {
      start.atLogin.run();
      return;
    }
    Boot.Read read = start.boot.reads().get(index);
    world.events.after(
        read.afterNanos(),
        () -> {
          if (read.disk() >= 0) {
            start.recorder.accept(read.disk());
          }
          fetch(read.range(), false, () -> read(start, index + 1));
        });
  }

  private void fetch(ObjectRange range, boolean forPeer, Runnable then) {
    if (held.contains(range)) {
      world.events.after(0, then);
      return;
    }
    List<Runnable> others = waiting.get(range);
    if (others != null) {
      others.add(then);
      return;
    }
    waiting.put(range, new ArrayList<>(List.of(then)));
    long now = world.events.now();
    new Search(
            range,
            world.settings.asksPeers() ? peers.order(range, forPeer, now, world.random) : List.of())
        .next();
  }

  /** The way to one range: peer after peer, then the store. */
  private final class Search {
    private final ObjectRange range;
    private final List<FetchStep> order;
    private int step;

    Search(ObjectRange range, List<FetchStep> order) {
      this.range = range;
      this.order = new ArrayList<>(order);
    }

    void next() {
      if (dead || held.contains(range) || step > order.size()) {
        return;
      }
      int mine = ++step;
      if (mine > order.size()) {
        if (world.settings.holders() == 0) {
          world.readStore(range, down, this::arrived);
        } else {
          List<String> others = peers.others(world.events.now(), world.random);
          world.events.after(world.settings.storeLatency(), () -> askOthers(others));
        }
        return;
      }
      FetchStep ask = order.get(mine - 1);
      world.events.after(ask.timeoutNanos(), () -> nextAfter(mine));
      ask(ask.peer(), ask.fetches(), () -> nextAfter(mine));
    }

    /** A few at once, then the next ones, until one has it. */
    private void askOthers(List<String> others) {
      if (dead || held.contains(range)) {
        return;
      }
      int count = Math.min(Settings.ASKED_AT_ONCE, others.size());
      int[] open = {count};
      for (String peer : others.subList(0, count)) {
        ask(
            peer,
            false,
            () -> {
              if (--open[0] == 0) {
                askOthers(others.subList(count, others.size()));
              }
            });
      }
    }

    /** Then runs what follows if the peer did not give the range. */
    private void ask(String id, boolean fetches, Runnable otherwise) {
      Node peer = world.node(id);
      long asked = world.events.now();
      peers.asked(peer.id);
      if (peer.dead) {
        world.events.after(
            Settings.CONNECT_NANOS,
            () -> {
              peers.failed(peer.id, world.events.now());
              otherwise.run();
            });
        return;
      }
      Consumer<Answer> answer =
          given -> {
            long now = world.events.now();
            switch (given) {
              case Answer.Range _ -> {
                peers.answered(peer.id, now - asked, range.length());
                if (step > order.size()) {
                  peers.found(peer.id);
                }
                arrived();
              }
              case Answer.None _ -> peers.dropped(peer.id);
              case Answer.Busy busy -> {
                peers.busy(peer.id, now);
                order.addAll(Math.min(step, order.size()), peers.instead(busy.receivers, now));
              }
            }
            otherwise.run();
          };
      world.events.after(latency(peer), () -> peer.serve(range, fetches, Node.this, answer));
    }

    private void nextAfter(int mine) {
      if (step == mine) {
        next();
      }
    }

    private void arrived() {
      if (held.add(range)) {
        filter.add(range);
        List<Runnable> all = waiting.remove(range);
        if (all != null) {
          all.forEach(Runnable::run);
        }
      } else {
        world.wasted(range.length());
      }
    }
  }

  private sealed interface Answer {
    record Range() implements Answer {}

    record None() implements Answer {}

    record Busy(List<String> receivers) implements Answer {}
  }

  private void serve(ObjectRange range, boolean fetches, Node to, Consumer<Answer> answer) {
    if (fetches || held.contains(range)) {
      fetch(range, true, () -> give(range, to, answer));
    } else {
      world.events.after(latency(to), () -> answer.accept(new Answer.None()));
    }
  }

  private void give(ObjectRange range, Node to, Consumer<Answer> answer) {
    if (uploads < Peers.UPLOADS) {
      peers.gave(range, to.id);
      upload(range, to, answer);
    } else {
      world.busy();
      Answer busy = new Answer.Busy(peers.receivers(range, world.random));
      world.events.after(latency(to), () -> answer.accept(busy));
    }
  }

  private void upload(ObjectRange range, Node to, Consumer<Answer> answer) {
    uploads++;
    world.fromPeer(range.length());
    long now = world.events.now();
    long sent = up.pass(now, range.length());
    world.events.after(
        sent - now,
        () -> {
          uploads--;
          long arrives = world.events.now() + latency(to);
          long done = to.down.passArrived(arrives, range.length());
          world.events.after(done - world.events.now(), () -> answer.accept(new Answer.Range()));
        });
  }

  private long latency(Node other) {
    return other.place == place ? Settings.NEAR_LATENCY : Settings.FAR_LATENCY;
  }
}
