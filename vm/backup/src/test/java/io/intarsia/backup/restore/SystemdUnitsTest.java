package io.intarsia.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.live.MirrorDirectories;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitsTest {
  @TempDir Path work;

  @Test
  void aUnitTellsBackupsWhereTheLiveImagesOfAMirrorAre() throws IOException {
    Path state = work.resolve("100% \"$odd\\/intarsia/mirrors/0123456789ab-01234567");
    Files.createDirectories(state.resolve("live"));
    var program =
        new RestoreRequest.Program(
            List.of("intarsia", "--store", state.toString(), "--key-file", "key"), Map.of());
    List<String> exports = List.of("live/web-vda", "live/web-vdb");
    var task = new DiskService.Task(program, "intarsia-vm-web", exports, work.resolve("socket"), 0);
    try (Undo undo = new Undo(_ -> {})) {
      assertThatThrownBy(() -> new SystemdUnits(work, "true").start(task, undo))
          .hasMessageContaining("did not start");
      assertThat(MirrorDirectories.find(Map.of("HOME", work.toString()), work))
          .containsEntry(state, Set.copyOf(exports));
    }
  }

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
