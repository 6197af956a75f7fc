package io.intarsia.maintain.agent;

import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges messages with an agent that may die, hang or lie. After the first such failure, every
 * call fails with the same message. Not thread-safe.
 */
final class Conversation implements Closeable {
  private static final Duration POLL = Duration.ofMillis(10);

  /** How long an agent has to finish its call after an interrupt, or to end a killed program. */
  private static final Duration GRACE = Duration.ofSeconds(20);

  private final AgentChannel channel;
  private final Agent.Peer peer;
  private final Duration maxSilence;
  private @Nullable String failure;
  private long lastSignNanos;
  private long deadlineNanos;
  private boolean isInterrupted;

  Conversation(AgentChannel channel, Agent.Peer peer, Duration maxSilence) {
    this.channel = channel;
    this.peer = peer;
    this.maxSilence = maxSilence;
  }

  /** Starts an exchange, which must be over within the limit. {@link #end} must follow. */
  void begin(Duration limit) {
    lastSignNanos = System.nanoTime();
    deadlineNanos = lastSignNanos + limit.toNanos();
  }

  /** Leaves the agent only a little more time for this exchange. */
  void hurry() {
    deadlineNanos = System.nanoTime() + Math.min(GRACE.toNanos(), maxSilence.toNanos());
  }

  /** Restores the thread's interrupt, which must not cut a message in two. */
  void end() {
    if (isInterrupted) {
      isInterrupted = false;
      Thread.currentThread().interrupt();
    }
  }

  boolean isInterrupted() {
    return isInterrupted;
  }

  boolean hasFailed() {
    return failure != null;
  }

  void send(List<?> values) throws LibraryException {
    ByteBuffer message = AgentChannel.encode(values);
    do {
      requireAlive();
    } while (!trySend(message));
  }

  private boolean trySend(ByteBuffer message) throws LibraryException {
    try {
      return channel.send(message, POLL);
    } catch (IOException e) {
      throw fail("has stopped", e);
    }
  }

  /** Waits a moment for the next message; null if there is none yet. */
  @Nullable Reply poll() throws LibraryException {
    Reply reply;
    try {
      reply = failure == null ? channel.receive(POLL) : null;
    } catch (LibraryException e) {
      throw invalid(e);
    } catch (IOException e) {
      throw fail("has stopped", e);
    }
    if (reply != null) {
      lastSignNanos = System.nanoTime();
    }
    requireAlive();
    return reply;
  }

  private void requireAlive() throws LibraryException {
    if (failure != null) {
      throw new LibraryException(failure);
    }
    if (Thread.interrupted() && !isInterrupted) {
      isInterrupted = true;
      hurry();
    }
    long now = System.nanoTime();
    if (peer.hasUsedDisks()) {
      lastSignNanos = now;
    }
    if (now - lastSignNanos > maxSilence.toNanos()) {
      throw fail("has not responded for " + DurationText.of(maxSilence), null);
    } else if (now - deadlineNanos > 0) {
      throw fail("did not finish in time", null);
    }
  }

  LibraryException invalid(@Nullable Throwable cause) {
    return fail("has sent an invalid reply", cause);
  }

  private LibraryException fail(String what, @Nullable Throwable cause) {
    String message = peer.name() + " " + what + peer.stop();
    failure = message;
    return new LibraryException(message, cause);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
