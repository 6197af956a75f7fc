package io.intarsia.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitsTest {
  @TempDir Path work;

  @Test
  @Timeout(120)
  void failsWhenTheServerExitsAlthoughItsSocketStaysOpen() throws IOException {
    Process server = new ProcessBuilder("sleep", "1").start();
    Path systemctl =
        Files.writeString(work.resolve("systemctl"), "#!/bin/sh\necho MainPID=" + server.pid());
    assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    SystemdUnits units = new SystemdUnits(work, systemctl.toString());
    Path socket = work.resolve("socket");
    RestoreRequest.Program program = new RestoreRequest.Program(List.of("intarsia"), Map.of());
    DiskService.Task task = new DiskService.Task(program, "vm", List.of("live/vm"), socket, 0);

    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Undo undo = new Undo(_ -> {})) {
      listener.bind(UnixDomainSocketAddress.of(socket));
      assertThatThrownBy(() -> units.start(task, undo))
          .hasMessageContaining("journalctl -u vm.service");
    }
    assertThat(units.has("vm")).isFalse();
  }
}
