package io.intarsia.live.move;

import io.intarsia.bytes.work.Retrying;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.client.Requester;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends a writer's requests to the owner of a live image, and repeats them for as long as their
 * client is connected. The owner makes each write durable. Thread-safe.
 */
final class Forwarder {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  private final MoveContext node;
  private final LiveRecord live;
  private final Retrying retrying;

  /** Null after a failure, since only a new session makes the owner drop a delayed write. */
  private final AtomicReference<@Nullable Session> session;

  private record Session(long id, AtomicLong writes) {
    Session(long id) {
      this(id, new AtomicLong());
    }
  }

  /** The owner will never accept this host's requests again. */
  private static final class LostException extends IOException {
    LostException(String reason) {
      super("this host has lost the disk: " + reason);
    }
  }

  Forwarder(MoveContext node, LiveRecord live, long session) {
    this.node = node;
    this.live = live;
    this.session = new AtomicReference<>(new Session(session));
    String host = MoveContext.home(live).host();
    this.retrying =
        new Retrying(
            "host %s is serving '%s' again".formatted(host, live.name()),
            MAX_PAUSE,
            node.library().diskServers(),
            node.log());
  }

  void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    for (int done = 0; done < length; done += NodeMessage.MAX_DATA_BYTES) {
      int bytes = Math.min(length - done, NodeMessage.MAX_DATA_BYTES);
      byte[] data = send(message(NodeMessage.Type.READ).withRange(offset + done, bytes)).data();
      if (data.length != bytes) {
        throw new IOException("the owner of '" + live.name() + "' sent the wrong number of bytes");
      }
      System.arraycopy(data, 0, target, targetOffset + done, bytes);
    }
  }

  void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    for (int done = 0; done < length; done += NodeMessage.MAX_DATA_BYTES) {
      int bytes = Math.min(length - done, NodeMessage.MAX_DATA_BYTES);
      byte[] data = Arrays.copyOfRange(source, sourceOffset + done, sourceOffset + done + bytes);
      send(message(NodeMessage.Type.WRITE).withRange(offset + done, bytes).withData(data));
    }
  }

  void zero(long offset, long length) throws IOException {
    send(message(NodeMessage.Type.ZERO).withRange(offset, length));
  }

  /** Lets other hosts use the live image. If this fails, the owner finds out by asking. */
  void release() throws IOException {
    Session current = session.get();
    if (current != null) {
      NodeMessage message = message(NodeMessage.Type.RELEASE).inSession(current.id, 0);
      node.ask(live, message, MoveContext.POLL_TIMEOUT);
    }
  }

  private NodeMessage message(NodeMessage.Type type) {
    return node.message(type, live.id());
  }

  private NodeReply send(NodeMessage request) throws IOException {
    return retrying
        .begin(() -> Retrying.VM_TIMEOUT)
        .run(
            _ -> attempt(request),
            e ->
                e instanceof LostException || Requester.hasDisconnected() || node.isAbandoned()
                    ? Retrying.Reaction.FAIL
                    : Retrying.Reaction.REPEAT,
            e -> e)
        .orThrow();
  }

  private NodeReply attempt(NodeMessage request) throws IOException {
    Session current = session();
    Requester.requireConnected();
    long number = request.type() == NodeMessage.Type.READ ? 0 : current.writes.getAndIncrement();
    try {
      NodeReply reply =
          node.ask(live, request.inSession(current.id, number), MoveContext.DISK_TIMEOUT);
      return switch (reply.status()) {
        case TRY_AGAIN, GONE -> reply.orThrow();
        default -> reply;
      };
    } catch (IOException e) {
      session.compareAndSet(current, null);
      throw unavailable(e);
    }
  }

  private synchronized Session session() throws IOException {
    Session current = session.get();
    if (current != null) {
      return current;
    }
    NodeReply reply;
    try {
      reply = node.acquire(live, Duration.ZERO);
    } catch (IOException e) {
      throw unavailable(e);
    }
    if (reply.status() == NodeReply.Status.GONE || reply.status() == NodeReply.Status.IN_USE) {
      throw new LostException(reply.reason());
    }
    current = new Session(reply.orThrow().value());
    session.set(current);
    return current;
  }

  private IOException unavailable(IOException cause) {
    return new IOException(
        "cannot reach the live image '%s' on host %s: %s"
            .formatted(live.name(), MoveContext.home(live).host(), cause.getMessage()),
        cause);
  }
}
