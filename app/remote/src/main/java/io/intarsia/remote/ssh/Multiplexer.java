package io.intarsia.remote.ssh;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries concurrent {@link Channel}s over one pair of streams. The receiving thread never waits
 * for a channel's reader, so a stalled call does not block the others. Only the sending thread
 * writes, so no caller is left blocked on the pipe to a dead peer. Thread-safe.
 */
final class Multiplexer {
  /** The server's first output; frames follow. */
  static final String GREETING = "intarsia-ssh 1\n";

  static final int MAX_FRAME_BYTES = 1 << 17;

  static final byte PING = 0;
  static final byte OPEN = 1;
  static final byte DATA = 2;
  static final byte CREDIT = 3;
  static final byte CLOSE = 4;

  private static final int HEADER_BYTES = 9;
  private static final int MAX_CHANNELS = 128;
  private static final Duration PING_INTERVAL = Duration.ofSeconds(15);

  /** Data waits while this many frames are queued. */
  private static final int MAX_QUEUED_DATA = 8;

  /** Only a peer that sends without ever reading can cause this many other frames. */
  private static final int MAX_QUEUED = 1 << 16;

  private final Map<Integer, Channel> channels = new ConcurrentHashMap<>();
  private final Deque<ByteBuffer> queued = new ArrayDeque<>();
  private final AtomicInteger lastId = new AtomicInteger();
  private final AtomicInteger silentPings = new AtomicInteger();
  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * @param silence how long the peer may send nothing, not even a ping
   * @param accept takes each channel that the peer opens; must not block
   */
  Multiplexer(InputStream in, OutputStream out, Duration silence, Consumer<Channel> accept) {
    DataInputStream frames = new DataInputStream(new BufferedInputStream(in));
    start(() -> receive(frames, accept));
    start(() -> transmit(out));
    start(() -> watch(silence));
  }

  Channel open() throws IOException {
    int id = lastId.incrementAndGet();
    Channel channel = add(id);
    send(OPEN, id, 0);
    return channel;
  }

  private Channel add(int id) {
    Channel channel = new Channel(this, id);
    channels.put(id, channel);
    return channel;
  }

  synchronized void forget(int id) {
    channels.remove(id);
    notifyAll();
  }

  /** Never blocks. */
  void send(byte kind, int id, int count) throws SocketException {
    if (!enqueue(ByteBuffer.allocate(HEADER_BYTES).put(kind).putInt(id).putInt(count))) {
      end();
      throw lost();
    }
  }

  /** Waits while the link is busy, unless the channel is closed or the login ends. */
  void sendData(int id, byte[] bytes, int offset, int length) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + length);
    frame.put(DATA).putInt(id).putInt(length).put(bytes, offset, length);
    synchronized (this) {
      try {
        while (queued.size() >= MAX_QUEUED_DATA && !hasEnded() && channels.containsKey(id)) {
          wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for the server");
      }
      if (!enqueue(frame)) {
        throw lost();
      }
    }
  }

  private synchronized boolean enqueue(ByteBuffer frame) {
    notifyAll();
    return !hasEnded() && queued.size() < MAX_QUEUED && queued.add(frame);
  }

  private synchronized @Nullable ByteBuffer nextFrame() throws InterruptedException {
    while (queued.isEmpty() && !hasEnded()) {
      wait();
    }
    notifyAll();
    return hasEnded() ? null : queued.removeFirst();
  }

  private void transmit(OutputStream out) throws IOException, InterruptedException {
    try {
      for (ByteBuffer frame = nextFrame(); frame != null; frame = nextFrame()) {
        out.write(frame.array(), frame.arrayOffset(), frame.position());
        out.flush();
      }
    } finally {
      end();
    }
  }

  static SocketException lost() {
    return new SocketException("the SSH connection was lost");
  }

  private void receive(DataInputStream in, Consumer<Channel> accept) throws IOException {
    try {
      while (!hasEnded()) {
        byte kind = in.readByte();
        int id = in.readInt();
        int count = in.readInt();
        silentPings.set(0);
        if (count < 0 || count > (kind == DATA ? MAX_FRAME_BYTES : Channel.WINDOW_BYTES)) {
          throw new MalformedMessageException("protocol error: invalid frame length over SSH");
        }
        byte[] data = new byte[kind == DATA ? count : 0];
        in.readFully(data);
        Channel channel = channels.get(id);
        if (channel != null) {
          channel.receive(kind, count, data);
        } else if (kind == OPEN && channels.size() < MAX_CHANNELS) {
          accept.accept(add(id));
        } else if (kind == OPEN) {
          throw new MalformedMessageException("too many open channels on the SSH connection");
        }
      }
    } finally {
      end();
    }
  }

  /** Detects a peer that has vanished, which neither ssh nor sshd does quickly by default. */
  private void watch(Duration silence) throws IOException, InterruptedException {
    Duration interval = Collections.min(List.of(PING_INTERVAL, silence.dividedBy(4)));
    while (!ended.await(interval.toNanos(), TimeUnit.NANOSECONDS)
        && silentPings.incrementAndGet() <= silence.dividedBy(interval)) {
      send(PING, 0, 0);
    }
    end();
  }

  interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** Not on a virtual thread, because I/O on a pipe blocks the carrier thread. */
  static void start(Task task) {
    Thread.ofPlatform()
        .daemon()
        .name("ssh")
        .start(() -> {
          try {
            task.run();
          } catch (IOException | InterruptedException e) {
            DebugLog.event("the SSH connection ended: {}", e);
            // The connection has ended, which each channel reports to its user.
          }
        });
  }

  void end() {
    synchronized (this) {
      ended.countDown();
      notifyAll();
    }
    channels.values().forEach(Channel::wake);
  }

  boolean hasEnded() {
    return ended.getCount() == 0;
  }

  void awaitEnd() throws InterruptedException {
    ended.await();
  }
}
