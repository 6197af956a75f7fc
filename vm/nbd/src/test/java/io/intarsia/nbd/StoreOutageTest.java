package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Retrying;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients whose requests wait for a remote store. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreOutageTest implements Exports {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final int BUFFERS = 4;

  private final DiskServers servers = new DiskServers();
  private final Retrying store = new Retrying("", Duration.ofMillis(50), servers, _ -> {});
  private final Semaphore waiting = new Semaphore(0);

  private void awaitStore() throws IOException {
    waiting.release();
    store
        .begin(() -> Retrying.VM_TIMEOUT)
        .run(
            _ -> {
              throw new IOException("down");
            },
            _ -> Retrying.Reaction.WARN_AND_WAIT,
            e -> e);
  }

  @Override
  public DiskServers diskServers() {
    return servers;
  }

  @Override
  public List<String> names() {
    return List.of();
  }

  @Override
  public ByteSource open(String name) throws IOException {
    if (name.equals("unopened")) {
      awaitStore();
    }
    ByteSource disk = new MemorySource(name, new byte[4096]);
    return name.equals("cached")
        ? disk
        : new ForwardingSource(disk) {
          @Override
          public void read(long offset, byte[] target, int from, int length) throws IOException {
            awaitStore();
          }
        };
  }

  @Test
  void blockNeitherOtherClientsNorTheShutdownAndGetNoError(@TempDir Path directory)
      throws Exception {
    ListenAddress at = ListenAddress.ofSocket(directory.resolve("socket"));
    try (ServerSocketChannel listener = at.bind();
        NbdServer server =
            NbdServer.start(
                listener, this, null, _ -> {}, new Limits(9, BUFFERS, LONG, LONG, Duration.ZERO));
        Client stuck = Client.of(at.address(), "uncached")) {
      for (int cookie = 0; cookie < 2 * BUFFERS; cookie++) {
        stuck.request(Protocol.CMD_READ, cookie, 0, 1);
      }
      waiting.acquire(BUFFERS - 1);
      Thread.startVirtualThread(new FutureTask<>(() -> Client.of(at.address(), "unopened")));
      waiting.acquire();

      try (Client other = Client.of(at.address(), "cached")) {
        other.request(Protocol.CMD_READ, 1, 0, 1);
        assertThat(other.reply(1)).isZero();
      }
      server.close();
      assertThatThrownBy(() -> stuck.reply(0)).isInstanceOf(IOException.class);
    }
  }
}
