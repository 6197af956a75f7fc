package io.intarsia.live.move;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.live.LiveImages;
import io.intarsia.live.WriterHost;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * What the parts of this package share.
 *
 * @param isStopping set before the node disconnects its clients
 */
record MoveContext(
    LibraryServices library,
    LiveImages images,
    StoreHost host,
    NodeCalls calls,
    LocalClients clients,
    Consumer<String> log,
    AtomicBoolean isStopping,
    AtomicBoolean isClosed) {

  /** For a message that is repeated until it is answered. */
  static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);

  /** For a message that may have to wait for the bucket. */
  static final Duration DISK_TIMEOUT = Duration.ofSeconds(30);

  /** Whether waiting requests may fail, because their clients are disconnected. */
  boolean isAbandoned() {
    return isClosed.get() || (isStopping.get() && !library.diskServers().areRunning());
  }

  LiveRecords records() {
    return library.liveRecords();
  }

  /** Call this after reading the records, which notices an outage. */
  void requireDatabase() throws IOException {
    if (!host.isConnected()) {
      throw new IOException("host " + host.name() + " cannot reach the database");
    }
  }

  /**
   * Fails unless the database answers and the bucket takes an object now. During an outage, a
   * record would keep the commit lock, and a hand-over the VM's requests.
   */
  void requireWritableStore() throws IOException {
    requireDatabase();
    try {
      records().probe();
    } catch (IOException e) {
      throw new IOException(
          "host %s cannot use the store: %s".formatted(host.name(), e.getMessage()), e);
    }
  }

  NodeMessage message(NodeMessage.Type type, long live) {
    return NodeMessage.of(type, host.id(), List.of(live));
  }

  /** Sends a message to the node of the live image's host. */
  NodeReply ask(LiveRecord live, NodeMessage message, Duration timeout) throws IOException {
    return message.send(calls, home(live).id(), timeout);
  }

  /**
   * Asks to become the writer of another host's live image.
   *
   * @param waited how long the oldest request has waited for that
   */
  NodeReply acquire(LiveRecord live, Duration waited) throws IOException {
    return ask(
        live, signed(NodeMessage.Type.ACQUIRE, live).withRange(0, waited.toNanos()), DISK_TIMEOUT);
  }

  /** A message whose data is this host's name. */
  NodeMessage signed(NodeMessage.Type type, LiveRecord live) {
    return message(type, live.id()).withData(host.name().getBytes(StandardCharsets.UTF_8));
  }

  WriterHost self() {
    return new WriterHost(host.id(), host.name());
  }

  boolean isThis(WriterHost other) {
    return other.host().equals(host.id());
  }

  /** Whether another host's heartbeats have ended. During a database outage, that is unknown. */
  boolean isGone(WriterHost other) throws IOException {
    Set<String> present = host.present();
    return present.contains(host.id()) && !present.contains(other.host());
  }

  static LiveRecord.Home home(LiveRecord live) {
    return Objects.requireNonNull(live.home());
  }
}
