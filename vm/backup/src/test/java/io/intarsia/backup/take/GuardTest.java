package io.intarsia.backup.take;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kill")
class GuardTest {
  private static final Virsh VIRSH = new Virsh("test:///default");

  @TempDir Path directory;

  @Test
  void theWatcherOfAKilledGuardHoldsNoLockAndEnds() throws Exception {
    try (Guard guard = Guard.start(VIRSH, "vm", directory)) {
      guard.watch(directory, 0);
      ProcessHandle script = guardProcess();
      ProcessHandle watcher = awaitChild(script, "sh");
      awaitChild(watcher, "sleep");
      signal("STOP", watcher);
      try {
        signal("KILL", script);
        Guard.start(VIRSH, "vm", directory).close();
      } finally {
        signal("CONT", watcher);
      }
      // A zombie counts as alive, but has no command.
      for (int i = 0; i < 6000 && watcher.info().command().isPresent(); i++) {
        Thread.sleep(10);
      }
      assertThat(watcher.info().command()).isEmpty();
    }
  }

  @Test
  void theGuardStillEndsTheJobAfterSigterm() throws IOException {
    try (Guard guard = Guard.start(VIRSH, "vm", directory)) {
      ProcessHandle process = guardProcess();
      signal("TERM", process);
      Path socket = Files.createFile(directory.resolve(Guard.SOCKET));
      guard.endJob();
      assertThat(socket).doesNotExist();
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void otherFailuresAreNotReportedAsABusyLock() {
    assertThatThrownBy(() -> Guard.start(VIRSH, "vm", directory.resolve("gone")))
        .hasMessageContainingAll("cannot lock the VM", "gone");
  }

  private ProcessHandle guardProcess() throws IOException {
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      Path lock = Path.of("/proc/" + child.pid() + "/fd/3");
      if (Files.exists(lock) && Files.isSameFile(lock, directory)) {
        return child;
      }
    }
    throw new AssertionError("no child process holds the lock");
  }

  private static ProcessHandle awaitChild(ProcessHandle parent, String program)
      throws InterruptedException {
    while (true) {
      for (ProcessHandle child : parent.children().toList()) {
        if (child.info().command().orElse("").endsWith(program)) {
          return child;
        }
      }
      assertThat(parent.isAlive()).isTrue();
      Thread.sleep(10);
    }
  }

  private static void signal(String name, ProcessHandle process) throws IOException {
    HostProgram.run(List.of("sh", "-c", "kill -" + name + " " + process.pid()));
  }
}
