package io.intarsia.boot.qemu;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.Json;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A client for QEMU's monitor or the guest agent, which is untrusted. One caller at a time. */
public final class JsonChannel {
  private static final int MAX_LINE_BYTES = 512 << 10;
  private static final String UNAWAITED = "unawaited";
  private static final JsonNode END = MissingNode.getInstance();

  private final BlockingQueue<JsonNode> replies = new ArrayBlockingQueue<>(16);
  private final AtomicInteger resets = new AtomicInteger();
  private final OutputStream out;

  JsonChannel(InputStream in, OutputStream out) {
    this.out = out;
    Thread.ofPlatform().daemon().name("qemu-replies").start(() -> read(in));
  }

  /** Sends a command. Returns an object with {@code return} or {@code error}; null on timeout. */
  public @Nullable JsonNode call(String command, String arguments, Duration timeout)
      throws IOException {
    return call(command, arguments, timeout, _ -> true);
  }

  /** Like the other call, but skips replies that are not the expected one. */
  public @Nullable JsonNode call(
      String command, String arguments, Duration timeout, Predicate<JsonNode> expected)
      throws IOException {
    write("{\"execute\":\"" + command + "\",\"arguments\":{" + arguments + "}}\n");
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (deadline - System.nanoTime() > 0) {
        JsonNode reply = replies.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (END.equals(reply)) {
          throw new EOFException("QEMU has exited");
        } else if (reply != null && expected.test(reply)) {
          return reply;
        }
      }
      DebugLog.event("no reply to {} within {}", DebugLog.name(command), timeout);
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Sends a command whose reply is dropped. Any thread may call this at any time. */
  void send(String command) throws IOException {
    write("{\"execute\":\"" + command + "\",\"id\":\"" + UNAWAITED + "\"}\n");
  }

  private synchronized void write(String request) throws IOException {
    out.write(request.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** The number of RESET events so far. */
  int resets() {
    return resets.get();
  }

  private void read(InputStream source) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (InputStream in = new BufferedInputStream(source)) {
      for (int next = in.read(); next >= 0; next = in.read()) {
        if (next == '\n') {
          receive(line.toString(StandardCharsets.UTF_8));
          line.reset();
        } else if (line.size() < MAX_LINE_BYTES) {
          line.write(next);
        }
      }
    } catch (IOException e) {
      // The VM has ended.
    }
    enqueue(END);
  }

  private void receive(String line) {
    try {
      JsonNode message = Json.parse(line);
      if (message.path("id").asString("").equals(UNAWAITED)) {
        return;
      }
      if (message.has("return") || message.has("error")) {
        enqueue(message);
      } else if (message.path("event").asString("").equals("RESET")) {
        resets.incrementAndGet();
      }
    } catch (IOException e) {
      // A guest can write anything to the guest agent's port.
    }
  }

  private void enqueue(JsonNode reply) {
    while (!replies.offer(reply)) {
      replies.poll();
    }
  }
}
