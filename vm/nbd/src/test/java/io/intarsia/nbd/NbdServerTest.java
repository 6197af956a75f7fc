package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The server's behaviour with failing or slow disks, and with clients that exhaust its resources.
 */
class NbdServerTest {
  private static final int SIZE = 4 << 20;
  private static final Limits LIMITS =
      new Limits(20, 4, Duration.ofMillis(1000), Duration.ofMillis(500), Duration.ofSeconds(10));

  /** Reads and writes at offset 0 block until this opens; those at 1 MiB and 2 MiB fail. */
  private final CountDownLatch gate = new CountDownLatch(1);

  private final List<String> events = new ArrayList<>();
  private boolean admitsOne;
  private ServerSocketChannel listener;
  private SocketAddress address;
  private NbdServer server;

  private final class Disk implements WritableDisk {
    private final byte[] bytes = new byte[SIZE];

    @Override
    public long size() {
      return SIZE;
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
      injectFault(offset);
      System.arraycopy(source, sourceOffset, bytes, (int) offset, length);
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      injectFault(offset);
      System.arraycopy(bytes, (int) offset, target, targetOffset, length);
    }

    @Override
    public void zero(long offset, long length) {
      Arrays.fill(bytes, (int) offset, (int) (offset + length), (byte) 0);
    }

    private void injectFault(long offset) throws IOException {
      try {
        if (offset == 0) {
          gate.await();
        }
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      if (offset == 1 << 20) {
        throw new IOException("live/vm", new IOException("No space left on device"));
      }
      if (offset == 2 << 20) {
        throw new IllegalStateException("a fault");
      }
    }

    @Override
    public void flush() {
      events.add("flush");
    }

    @Override
    public void close() {
      events.add("close");
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    Disk disk = new Disk();
    Exports exports =
        new Exports() {
          @Override
          public List<String> names() {
            return List.of("disk");
          }

          @Override
          public Admission admission() {
            return admitsOne ? Admission.ONE_CONNECTION : Admission.ALL;
          }

          @Override
          public ByteSource open(String name) {
            events.add("open");
            if (name.equals("far")) {
              LockSupport.parkNanos(LIMITS.handshake().toNanos() * 3 / 2);
            }
            return disk;
          }
        };
    ListenAddress at = ListenAddress.ofSocket(directory.resolve("socket"));
    listener = at.bind();
    address = at.address();
    server = NbdServer.start(listener, exports, null, _ -> {}, LIMITS);
  }

  @AfterEach
  void stop() throws IOException {
    gate.countDown();
    server.close();
    listener.close();
  }

  @Test
  void rejectsASecondClientOfAnExclusiveExport() throws IOException {
    admitsOne = true;
    try (Client _ = Client.of(address, "disk")) {
      assertThatThrownBy(() -> Client.of(address, "disk")).isInstanceOf(EOFException.class);
    }
    for (boolean isFree = false; !isFree; ) { // until the server notices the disconnect
      try (Client _ = Client.of(address, "disk")) {
        isFree = true;
      } catch (EOFException e) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  @Test
  void mapsFailuresToDistinctErrorCodes() throws IOException {
    try (Client client = Client.of(address, "disk")) {
      client.request(Protocol.CMD_WRITE, 1, 1 << 20, 512);
      client.out.write(new byte[512]);
      assertThat(client.reply(1)).isEqualTo(Protocol.ENOSPC);
      client.request(Protocol.CMD_READ, 2, 2 << 20, 512);
      assertThat(client.reply(2)).isEqualTo(Protocol.EIO);
      client.request(99, 3, 0, 0);
      assertThat(client.reply(3)).isEqualTo(Protocol.EINVAL);
    }
  }

  @Test
  void servesRequestsLargerThanItsBuffers() throws IOException {
    byte[] data = new byte[900_001];
    new Random(1).nextBytes(data);
    long offset = (long) SIZE - data.length;
    try (Client client = Client.of(address, "disk")) {
      client.request(Protocol.CMD_WRITE, 1, offset, data.length);
      client.out.write(data);
      assertThat(client.reply(1)).isZero();
      client.request(Protocol.CMD_READ, 2, offset, data.length);
      assertThat(client.reply(2)).isZero();
      assertThat(client.in.readNBytes(data.length)).isEqualTo(data);
    }
  }

  @Test
  void slowRequestDoesNotBlockOthers() throws IOException {
    try (Client client = Client.of(address, "disk")) {
      client.request(Protocol.CMD_READ, 1, 0, 512);
      client.request(Protocol.CMD_READ, 2, 4096, 512);
      assertThat(client.reply(2)).isZero();
      client.in.skipNBytes(512);
      gate.countDown();
      assertThat(client.reply(1)).isZero();
    }
  }

  @Test
  void closeCompletesRequestsInFlight() throws Exception {
    try (Client client = Client.of(address, "disk");
        Client idle = Client.of(address, "disk")) {
      client.request(Protocol.CMD_WRITE, 1, 0, 512);
      client.out.write(new byte[512]);
      client.request(Protocol.CMD_READ, 2, 4096, 1);
      assertThat(client.reply(2)).isZero();
      client.in.skipNBytes(1);
      Thread closing = Thread.ofVirtual().start(server::close);
      assertThat(idle.isAtEnd()).isTrue();
      gate.countDown();
      assertThat(client.reply(1)).isZero();
      assertThat(client.isAtEnd()).isTrue();
      closing.join();
    }
    assertThat(events).containsExactly("open", "flush", "close");
  }

  @Test
  void slowOpenDoesNotTriggerTheHandshakeTimeout() throws IOException {
    try (Client client = Client.of(address, "far")) {
      client.request(Protocol.CMD_READ, 1, 4096, 512);
      assertThat(client.reply(1)).isZero();
    }
  }

  @Test
  void disconnectsClientsThatStallInTheHandshake() throws IOException {
    List<Client> silent = new ArrayList<>();
    for (int i = 0; i < LIMITS.clients(); i++) {
      silent.add(new Client(address));
    }
    try (Client late = Client.of(address, "disk")) {
      late.request(Protocol.CMD_READ, 1, 4096, 512);
      assertThat(late.reply(1)).isZero();
    }
    for (Client each : silent) {
      each.in.skipNBytes(18);
      assertThat(each.isAtEnd()).isTrue();
      each.close();
    }
  }

  @Test
  void reclaimsBuffersFromStalledWriters() throws IOException {
    List<Client> slow = new ArrayList<>();
    for (int i = 0; i < LIMITS.buffers(); i++) {
      Client client = Client.of(address, "disk");
      client.request(Protocol.CMD_WRITE, 1, 4096, 512);
      slow.add(client);
    }
    try (Client client = Client.of(address, "disk")) {
      client.request(Protocol.CMD_READ, 1, 4096, 512);
      assertThat(client.reply(1)).isZero();
    }
    for (Client each : slow) {
      each.close();
    }
  }

  @Test
  void rejectsOversizedOptions() throws IOException {
    try (Client client = new Client(address)) {
      client.in.skipNBytes(18);
      client.out.writeInt(Protocol.FLAG_FIXED_NEWSTYLE);
      client.option(Protocol.OPT_GO, -1);
      assertThat(client.in.readLong()).isEqualTo(Protocol.OPTION_REPLY_MAGIC);
      assertThat(client.in.readInt()).isEqualTo(Protocol.OPT_GO);
      assertThat(client.in.readInt()).isEqualTo(Protocol.REP_ERR_TOO_BIG);
    }
  }
}
