package io.intarsia.maintain.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent that an image has taken over can only make the work fail. */
@Timeout(120)
class AgentTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  @TempDir Path directory = Path.of("");
  private final AtomicBoolean wasStopped = new AtomicBoolean();
  private int sockets;

  private final class FakeVm implements Agent.Peer {
    @Override
    public String name() {
      return "the VM";
    }

    @Override
    public boolean isAlive() {
      return true;
    }

    @Override
    public boolean hasUsedDisks() {
      return false;
    }

    @Override
    public String stop() {
      wasStopped.set(true);
      return "\n  Kernel panic";
    }
  }

  /** An agent that says that it is ready, and then only does this. It never reads. */
  private Agent agent(Duration maxSilence, IoConsumer<SocketChannel> behavior) throws IOException {
    var address = UnixDomainSocketAddress.of(directory.resolve("s" + sockets++));
    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      SocketChannel socket = SocketChannel.open(listener.bind(address).getLocalAddress());
      send(socket, 0);
      Agent agent = Agent.accept(listener, new FakeVm(), maxSilence);
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            try {
              behavior.accept(socket);
            } catch (IOException e) {
              // The agent was closed.
            }
          });
      return agent;
    }
  }

  private static void send(SocketChannel socket, Object... values) throws IOException {
    socket.write(AgentChannel.encode(List.of(values)));
  }

  private static Program program(Duration timeout) {
    return new Program(List.of("apt-get"), Map.of(), CapturedStreams.silent(), timeout);
  }

  @Test
  void aSilentAgentIsStopped() throws IOException {
    try (Agent agent = agent(SHORT, _ -> {})) {
      assertThatThrownBy(() -> agent.run(program(Duration.ofDays(1)), null))
          .hasMessageContainingAll("the VM has not responded", "Kernel panic");
      assertThat(wasStopped).isTrue();
      assertThatThrownBy(() -> agent.ownFiles().exists("/")).hasMessageContaining("not responded");
    }
  }

  @Test
  void anAgentThatTakesNoDataIsStopped() throws IOException {
    try (Agent agent = agent(SHORT, _ -> {})) {
      assertThatThrownBy(() -> agent.ownFiles().call(Call.WRITE, 3, 0, new byte[8 << 20]))
          .hasMessageContaining("not responded");
    }
  }

  @Test
  void signsOfLifeDoNotExtendAProgramsTimeout() throws IOException {
    IoConsumer<SocketChannel> neverEnds =
        socket -> {
          while (socket.isOpen()) {
            send(socket, -4);
          }
        };
    try (Agent agent = agent(SHORT, neverEnds)) {
      assertThatThrownBy(() -> agent.run(program(SHORT), null))
          .isInstanceOf(LibraryException.class);
      assertThat(wasStopped).isTrue();
    }
  }

  @Test
  void aFloodOfOutputEndsTheProgram() throws IOException {
    for (int stream : List.of(-1, -2)) {
      IoConsumer<SocketChannel> floods =
          socket -> {
            for (int i = 0; i <= 1024; i++) {
              send(socket, stream, new byte[64 << 10]);
            }
            send(socket, 0, 0);
          };
      try (Agent agent = agent(Agent.MAX_SILENCE, floods)) {
        assertThatThrownBy(() -> agent.run(program(Duration.ofDays(1)), null))
            .hasMessageContaining("printed more than");
      }
    }
  }

  @Test
  void rejectsRepliesThatAreTooLargeOrNameOtherFiles() throws IOException {
    IoConsumer<SocketChannel> huge =
        socket -> socket.write(ByteBuffer.allocate(4).putInt(0, Integer.MAX_VALUE));
    try (Agent agent = agent(Agent.MAX_SILENCE, huge)) {
      assertThatThrownBy(() -> agent.ownFiles().exists("/")).hasMessageContaining("invalid reply");
    }
    for (String name : List.of("..", "a/b", "", "a\0b")) {
      IoConsumer<SocketChannel> lists =
          socket -> {
            Object[] directory = Collections.nCopies(16, 0).toArray();
            directory[3] = FileStatus.DIRECTORY;
            send(socket, directory);
            send(socket, 0, name, 1, 0);
          };
      try (Agent agent = agent(Agent.MAX_SILENCE, lists)) {
        assertThatThrownBy(() -> agent.ownFiles().list("/")).hasMessageContaining("invalid reply");
      }
    }
  }

  @Test
  void randomRepliesGiveOnlyClearErrors() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int round = 0; round < 100; round++) {
      Object[] values = new Object[1 + random.nextInt(20)];
      for (int i = 0; i < values.length; i++) {
        values[i] =
            random.nextInt(8) == 0
                ? new byte[random.nextInt(9)]
                : random.nextLong(-5, 2) << (random.nextInt(2) * 40);
      }
      ByteBuffer message = AgentChannel.encode(List.of(values));
      message.put(random.nextInt(message.limit()), (byte) random.nextInt());
      IoConsumer<SocketChannel> babbles =
          socket -> {
            socket.write(message);
            socket.shutdownOutput();
          };
      boolean runs = random.nextBoolean();
      try (Agent agent = agent(Agent.MAX_SILENCE, babbles)) {
        assertThatThrownBy(
                () -> {
                  if (runs) {
                    agent.run(program(Duration.ofDays(1)), null);
                  }
                  agent.ownFiles().list("/");
                  agent.ownFiles().list("/");
                })
            .isInstanceOf(LibraryException.class);
      }
    }
  }
}
