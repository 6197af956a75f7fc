package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.LiveImages;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The live images of all hosts, for the clients of one node. Another host's live image is forwarded
 * to its owner, and moves here once no client uses it there. Thread-safe.
 */
public final class NodeDisks implements AutoCloseable {
  private static final Duration TIDY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration HAND_OVER_WAIT = Duration.ofMinutes(4);

  /** For the source of a migration that has just ended, and whose disconnect is yet to be seen. */
  private static final Duration SOURCE_WAIT = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(200);

  private final MoveContext node;
  private final NewClients newClients;
  private final OwnedImages owned;
  private final IncomingDisks incoming;
  private final CountDownLatch closing = new CountDownLatch(1);

  /** The names under which disks were last opened, by origin. */
  private final Map<Long, String> names = new ConcurrentHashMap<>();

  /**
   * @param isListening whether other nodes can reach this one, without which it forwards nothing
   */
  public NodeDisks(
      LibraryServices library,
      LiveImages images,
      NodeCalls calls,
      LocalClients clients,
      boolean isListening,
      MoveTiming timing,
      Consumer<String> log) {
    StoreHost host = Objects.requireNonNull(library.liveRecords().host());
    this.node =
        new MoveContext(
            library, images, host, calls, clients, log, new AtomicBoolean(), new AtomicBoolean());
    this.owned = new OwnedImages(node);
    StoppedOwners stopped = new StoppedOwners(node);
    this.incoming = new IncomingDisks(node, owned, stopped, timing);
    this.newClients = new NewClients(node, owned, incoming, stopped, isListening);
    Thread.ofPlatform()
        .daemon()
        .name("owned-images")
        .start(() -> Waits.untilInterrupted(this::tidy));
    images.observe(this::vms);
    GroupWatch.start(node, timing.detach(), closing);
  }

  private void tidy() throws InterruptedException {
    while (!closing.await(TIDY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
      try {
        owned.tidy();
      } catch (IOException | RuntimeException e) {
        DebugLog.ignored("cannot look after the forwarded live images", e);
      }
    }
  }

  /**
   * Call this for a new client before it counts as one, but not for one that reconnects. It may
   * take the live image over, or refuse the client.
   */
  public void prepare(String name) throws IOException {
    newClients.prepare(name);
  }

  /** Opens a live image of any host for a client, which must already count as one. */
  public WritableDisk open(String name) throws IOException {
    LiveOrigins origins = node.records().origins();
    LiveRecord live = origins.named(name);
    if (live == null || origins.isSuperseded(live)) {
      return node.images().openForServer(name);
    }
    long origin = origins.of(live);
    names.put(origin, name);
    WritableDisk joined = incoming.join(origin);
    if (joined != null) {
      return joined;
    }
    if (live.isHere()) {
      try {
        return owned.get(live, origin).admission().useHere(Duration.ZERO);
      } catch (Denial.InUseException e) {
        DebugLog.event("a client must wait: {}", e);
      }
    } else {
      String problem = newClients.whyNotForwarded(live);
      if (problem != null) {
        try {
          return node.images().openForServer(name);
        } catch (LibraryException e) {
          throw new LibraryException(
              e.getMessage() + " (cannot forward to that host: " + problem + ")", e);
        }
      }
    }
    return incoming.open(live, origin);
  }

  /** Answers another host's message. */
  public byte[] answer(byte[] message) throws IOException {
    return answer(NodeMessage.decode(message, node.host().id())).encode();
  }

  private NodeReply answer(NodeMessage message) {
    NodeReply stopping = NodeReply.of(NodeReply.Status.TRY_AGAIN, "its node is stopping");
    try {
      if (node.isStopping().get()) {
        return stopping;
      }
      if (message.type() != NodeMessage.Type.HAS_CLIENT) {
        return owned.answer(message);
      }
      boolean isUsed = node.clients().has(message.first()) || incoming.isUsed(message.first());
      return isUsed ? NodeReply.of(NodeReply.Status.IN_USE, "") : NodeReply.DONE;
    } catch (IOException e) {
      if (node.isStopping().get()) {
        return stopping;
      }
      return e instanceof Denial denial
          ? denial.reply()
          : NodeReply.of(status(e, message.type()), String.valueOf(e.getMessage()));
    }
  }

  private static NodeReply.Status status(IOException failure, NodeMessage.Type request) {
    return switch (failure) {
      // This node's reads wait like a VM's only once its own disk server has started.
      case ClusterException _ when request.isFromGuest() -> NodeReply.Status.TRY_AGAIN;
      default -> Errno.isFull(failure) ? NodeReply.Status.NO_SPACE : NodeReply.Status.FAILED;
    };
  }

  /** The names of this host's live images that each VM uses, here or on another host. */
  public Collection<Set<String>> vms() {
    List<Set<String>> vms = new ArrayList<>(owned.namesByWriter());
    for (Set<Long> disks : node.clients().disksByClient()) {
      vms.add(
          disks.stream()
              .filter(origin -> !incoming.isUnderWay(origin))
              .flatMap(origin -> Stream.ofNullable(names.get(origin)))
              .collect(Collectors.toSet()));
    }
    vms.removeIf(Set::isEmpty);
    return vms;
  }

  /** Gives VMs that have migrated away time to take their disks along, before this node stops. */
  public void awaitHandOvers() throws IOException {
    long start = System.nanoTime();
    while (owned.isAnyWanted() && System.nanoTime() - start < SOURCE_WAIT.toNanos()) {
      Waits.await("a hand-over", () -> Thread.sleep(POLL));
    }
    long deadline = start + HAND_OVER_WAIT.toNanos();
    List<String> waiting = owned.forwarded();
    if (!waiting.isEmpty()) {
      node.log().accept("waiting for other hosts to take over " + String.join(", ", waiting));
    }
    while (!waiting.isEmpty() && System.nanoTime() - deadline < 0) {
      Waits.await("a hand-over", () -> Thread.sleep(POLL));
      waiting = owned.forwarded();
    }
    if (!waiting.isEmpty()) {
      node.log()
          .accept(
              "the VMs of %s must wait until this node is back"
                  .formatted(String.join(", ", waiting)));
    }
  }

  /** From now on, other nodes are told to wait for this one's restart. */
  public void stopping() {
    node.isStopping().set(true);
  }

  @Override
  public void close() {
    stopping();
    node.isClosed().set(true);
    closing.countDown();
    owned.close();
  }
}
