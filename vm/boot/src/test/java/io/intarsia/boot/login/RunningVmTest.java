package io.intarsia.boot.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the part of the VM's process. */
@Timeout(120)
class RunningVmTest {
  @TempDir Path directory;

  private ServerSocketChannel listen() throws IOException {
    return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
        .bind(UnixDomainSocketAddress.of(directory.resolve(ControlServer.SOCKET)));
  }

  private static SocketChannel accept(ServerSocketChannel listener, int request)
      throws IOException {
    SocketChannel client = listener.accept();
    assertThat(Channels.newInputStream(client).read()).isEqualTo(request);
    return client;
  }

  private static void answer(SocketChannel client) throws IOException {
    try (DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client))) {
      out.writeInt(0);
      out.writeUTF("");
      out.writeLong(600);
    }
  }

  @Test
  void givesUpOnASuspendedProcess() throws IOException {
    try (ServerSocketChannel _ = listen()) {
      RunningVm vm = new RunningVm("dev", directory, _ -> {}, Duration.ofMillis(50));
      assertThatThrownBy(() -> vm.stop(true)).hasMessageContaining("'dev' is not responding");
    }
  }

  @Test
  void waitsForASlowShutdownWhileTheProcessResponds() throws Exception {
    try (ServerSocketChannel listener = listen()) {
      RunningVm vm = new RunningVm("dev", directory, _ -> {}, Duration.ofSeconds(3));
      FutureTask<Boolean> stop =
          new FutureTask<>(() -> {
            vm.stop(false);
            return true;
          });
      Thread.ofPlatform().daemon().start(stop);
      answer(accept(listener, ControlServer.STATE));
      SocketChannel shutdown = accept(listener, ControlServer.SHUT_DOWN);
      answer(accept(listener, ControlServer.STATE));
      answer(accept(listener, ControlServer.STATE));
      answer(shutdown);
      assertThat(stop.get()).isTrue();
    }
  }
}
