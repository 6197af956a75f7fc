package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pipelined requests with random delays and disconnects make the threads of a connection hand over
 * the leadership. The seed fixes the requests and the delays, but not the scheduling.
 */
class HandoverStressTest {
  private static final int CLIENTS = 3;
  private static final int CONNECTIONS = 60;
  private static final int REQUESTS = 80;

  /** Each request has a range of its own, so that the disk can tell which one it is serving. */
  private static final int RANGE_BYTES = 6 * Buffers.DATA;

  /** Only ends a test that hangs. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final Limits LIMITS = new Limits(CONNECTIONS, 64, TIMEOUT, TIMEOUT, TIMEOUT);

  private enum Kind {
    READ,
    /** Blocks until the next request has been answered, which requires a handover. */
    BLOCKED_READ,
    WRITE,
    /** Is beyond the end of the disk, so that the server has to skip its data. */
    REFUSED_WRITE,
    FLUSH
  }

  private enum Ending {
    DISCONNECT_REQUEST,
    END_OF_STREAM,
    /** The client closes its socket after half of the replies. */
    HANGUP,
    /** After the last reply, the stream ends inside the data of a write. */
    PARTIAL_WRITE
  }

  private final long seed = Long.getLong("intarsia.seed", 1);
  private final Random random = new Random(seed);

  /** The range of request n holds these bytes, starting with the nth. */
  private final byte[] data = new byte[RANGE_BYTES + REQUESTS];

  @Test
  void answersEachRequestExactlyOnce(@TempDir Path directory) throws Exception {
    assertThat(LeaderFollowers.class.desiredAssertionStatus()).as("assertions are on").isTrue();
    System.out.println("intarsia.seed=" + seed);
    random.nextBytes(data);
    List<ScriptedDisk> disks = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      disks.add(new ScriptedDisk(Integer.toString(i), Ending.values()[i % Ending.values().length]));
    }
    ListenAddress at = ListenAddress.ofSocket(directory.resolve("socket"));
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try (ServerSocketChannel listener = at.bind();
        NbdServer _ = NbdServer.start(listener, new Disks(disks), null, _ -> {}, LIMITS)) {
      List<Future<?>> results = new ArrayList<>();
      for (ScriptedDisk disk : disks) {
        results.add(
            clients.submit(() -> {
              runClient(at.address(), disk);
              return disk;
            }));
      }
      for (Future<?> result : results) {
        result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
    } finally {
      clients.shutdownNow();
    }
    disks.forEach(disk -> assertThat(disk.violations).isEmpty());
  }

  private void runClient(SocketAddress address, ScriptedDisk disk) throws Exception {
    try (Client client = Client.of(address, disk.name)) {
      FutureTask<?> sender =
          new FutureTask<>(() -> {
            sendAll(client, disk);
            return disk;
          });
      Thread.ofPlatform().daemon().start(sender);
      boolean hangsUp = disk.ending == Ending.HANGUP;
      for (int i = 0; i < (hangsUp ? REQUESTS / 2 : REQUESTS); i++) {
        receive(client, disk.steps);
      }
      if (!hangsUp) {
        sender.get();
        assertThat(client.isAtEnd()).as("no further reply after %s", disk.ending).isTrue();
      }
    } finally {
      disk.steps.forEach(step -> step.answered.complete(true));
    }
    disk.closed.get(); // the server closes it when the last thread of the connection has ended
  }

  private void sendAll(Client client, ScriptedDisk disk) throws IOException {
    for (Step step : disk.steps) {
      LockSupport.parkNanos(step.clientDelayNanos);
      long offset =
          step.kind == Kind.REFUSED_WRITE ? disk.size() : (long) step.cookie * RANGE_BYTES;
      switch (step.kind) {
        case READ, BLOCKED_READ ->
            client.request(Protocol.CMD_READ, step.cookie, offset, step.length);
        case WRITE, REFUSED_WRITE -> {
          client.request(Protocol.CMD_WRITE, step.cookie, offset, step.length);
          client.out.write(data, step.cookie, step.length);
        }
        case FLUSH -> client.request(Protocol.CMD_FLUSH, step.cookie, 0, 0);
      }
    }
    switch (disk.ending) {
      case DISCONNECT_REQUEST -> client.request(Protocol.CMD_DISC, REQUESTS, 0, 0);
      case END_OF_STREAM -> client.shutdownOutput();
      case HANGUP -> {}
      case PARTIAL_WRITE -> {
        disk.steps.forEach(step -> step.answered.join());
        client.request(Protocol.CMD_WRITE, REQUESTS, 0, 512);
        client.out.write(new byte[511]);
        client.shutdownOutput();
      }
    }
  }

  private void receive(Client client, List<Step> steps) throws IOException {
    assertThat(client.in.readInt()).isEqualTo(Protocol.SIMPLE_REPLY_MAGIC);
    int error = client.in.readInt();
    Step step = steps.get(Math.toIntExact(client.in.readLong()));
    assertThat(error).isEqualTo(step.kind == Kind.REFUSED_WRITE ? Protocol.ENOSPC : 0);
    assertThat(step.writtenBytes).hasValue(step.kind == Kind.WRITE ? step.length : 0);
    if (step.kind == Kind.READ || step.kind == Kind.BLOCKED_READ) {
      byte[] expected = Arrays.copyOfRange(data, step.cookie, step.cookie + step.length);
      byte[] actual = new byte[step.length];
      client.in.readFully(actual);
      assertThat(Arrays.mismatch(actual, expected)).isNegative();
    }
    assertThat(step.answered.complete(true)).as("first reply to %d", step.cookie).isTrue();
  }

  /** One request, and what has happened to it. */
  private final class Step {
    final int cookie;
    final Kind kind;
    final int length;
    final long clientDelayNanos = randomDelay();
    final long diskDelayNanos = randomDelay();
    final AtomicInteger writtenBytes = new AtomicInteger();
    final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    Step(int cookie) {
      this.cookie = cookie;
      List<Kind> kinds = List.of(Kind.values());
      Kind chosen = kinds.get(random.nextInt(kinds.size()));
      // Neither the last request nor two in a row may block.
      this.kind = chosen == Kind.BLOCKED_READ && (REQUESTS - cookie) % 2 == 1 ? Kind.READ : chosen;
      this.length = 1 + random.nextInt(random.nextInt(40) == 0 ? RANGE_BYTES : 4096);
    }
  }

  /** Mostly none; often about the follower's tick; rarely long enough for the follower to sleep. */
  private long randomDelay() {
    int percentile = random.nextInt(100);
    return percentile < 75 ? 0 : percentile < 99 ? random.nextLong(2_500_000) : 30_000_000;
  }

  private record Disks(List<ScriptedDisk> disks) implements Exports {
    @Override
    public List<String> names() {
      return List.of();
    }

    @Override
    public ByteSource open(String name) {
      return disks.get(Integer.parseInt(name));
    }
  }

  /** The requests of one connection, and the disk that delays and checks them. */
  private final class ScriptedDisk implements WritableDisk {
    final String name;
    final Ending ending;
    final List<Step> steps = new ArrayList<>();
    final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    final Queue<String> violations = new ConcurrentLinkedQueue<>();

    ScriptedDisk(String name, Ending ending) {
      this.name = name;
      this.ending = ending;
      for (int cookie = 0; cookie < REQUESTS; cookie++) {
        steps.add(new Step(cookie));
      }
    }

    @Override
    public long size() {
      return (long) REQUESTS * RANGE_BYTES;
    }

    @Override
    public String description() {
      return name;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) {
      int from = delay(offset).cookie + (int) (offset % RANGE_BYTES);
      System.arraycopy(data, from, target, targetOffset, length);
    }

    @Override
    public void write(long offset, byte[] source, int sourceOffset, int length) {
      Step step = delay(offset);
      int from = step.cookie + (int) (offset % RANGE_BYTES);
      if (!Arrays.equals(data, from, from + length, source, sourceOffset, sourceOffset + length)) {
        violations.add("wrong data in request " + step.cookie);
      }
      step.writtenBytes.addAndGet(length);
    }

    private Step delay(long offset) {
      Step step = steps.get((int) (offset / RANGE_BYTES));
      if (step.kind == Kind.BLOCKED_READ) {
        steps.get(step.cookie + 1).answered.join();
      }
      LockSupport.parkNanos(step.diskDelayNanos);
      if (closed.isDone()) {
        violations.add("closed during request " + step.cookie);
      }
      return step;
    }

    @Override
    public void zero(long offset, long length) {
      violations.add("zeroed without a request");
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      closed.complete(true);
    }
  }
}
