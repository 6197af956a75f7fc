package io.intarsia.maintain.agent;

import io.intarsia.library.error.LibraryException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A running agent. An image may have taken it over, so its replies are bounded and checked, and
 * every call has a deadline. Thread-safe; it does one thing at a time.
 */
public final class Agent implements Closeable {
  /** How long an agent may neither send anything nor use its disks. */
  public static final Duration MAX_SILENCE = Duration.ofMinutes(2);

  /** For a call that keeps the disks busy, such as a sync to a slow store. */
  private static final Duration CALL_LIMIT = Duration.ofHours(1);

  private static final int ACCEPT_POLL_MILLIS = 100;

  private final Conversation conversation;

  /** The process or VM in which an agent runs. */
  public interface Peer {
    /** The subject of an error message. */
    String name();

    boolean isAlive();

    /** Whether the disks have had a request since the last call, or are busy with one. */
    boolean hasUsedDisks();

    /** Kills it, and returns its last messages as indented lines. */
    String stop();
  }

  private Agent(Conversation conversation) {
    this.conversation = conversation;
  }

  /** Waits until an agent has connected and is ready. */
  public static Agent accept(ServerSocketChannel listener, Peer peer, Duration maxSilence)
      throws IOException {
    AgentChannel channel = new AgentChannel(connection(listener, peer, maxSilence));
    Agent agent = new Agent(new Conversation(channel, peer, maxSilence));
    try {
      agent.exchange(null, "start");
      return agent;
    } catch (IOException | RuntimeException e) {
      agent.close();
      throw e;
    }
  }

  private static SocketChannel connection(ServerSocketChannel listener, Peer peer, Duration limit)
      throws IOException {
    long startNanos = System.nanoTime();
    try (Selector selector = Selector.open()) {
      listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      while (peer.isAlive() && System.nanoTime() - startNanos < limit.toNanos()) {
        requireNoInterrupt();
        selector.select(_ -> {}, ACCEPT_POLL_MILLIS);
        SocketChannel socket = listener.accept();
        if (socket != null) {
          return socket;
        }
      }
    }
    throw new LibraryException(peer.name() + " did not start" + peer.stop());
  }

  /** The agent's own files, including its devices and mount points. */
  public ImageFiles ownFiles() {
    return new ImageFiles(this, "");
  }

  /** The files below one of the agent's directories, out of which no link leads. */
  public ImageFiles filesBelow(String root) {
    return new ImageFiles(this, root);
  }

  synchronized Reply call(String root, Call call, Object... arguments) throws IOException {
    requireNoInterrupt();
    String name = call.name().toLowerCase(Locale.ROOT);
    List<Object> request = new ArrayList<>(List.of(name, root));
    request.addAll(List.of(arguments));
    return exchange(request, arguments[0] instanceof String path ? path : name);
  }

  private Reply exchange(@Nullable List<Object> request, String subject) throws IOException {
    conversation.begin(CALL_LIMIT);
    try {
      if (request != null) {
        conversation.send(request);
      }
      Reply reply = null;
      while (reply == null) {
        reply = conversation.poll();
      }
      int error = reply.number(SystemCallException.MAX_NUMBER);
      if (error != 0) {
        throw new SystemCallException(subject, error);
      }
      return reply;
    } finally {
      conversation.end();
    }
  }

  /**
   * Runs a program, and returns its exit status.
   *
   * @param confinement null for one of the back end's own programs
   * @throws LibraryException if it was killed after its timeout
   */
  public synchronized int run(Program program, @Nullable Confinement confinement)
      throws IOException {
    requireNoInterrupt();
    return new ProgramRun(conversation, program).run(confinement);
  }

  /** Whether the agent has died, hung or broken the protocol. */
  public synchronized boolean hasFailed() {
    return conversation.hasFailed();
  }

  private static void requireNoInterrupt() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted while working on the image");
    }
  }

  /** Makes the agent exit. */
  @Override
  public void close() throws IOException {
    conversation.close();
  }
}
