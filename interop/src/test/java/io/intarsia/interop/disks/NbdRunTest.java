package io.intarsia.interop.disks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nbd --run} with real NBD clients. */
@Tag("kill")
class NbdRunTest {
  @TempDir static Path directory = Path.of("");
  private static Path disk = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void store() throws IOException {
    byte[] bytes = new byte[1 << 20];
    new Random(1).nextBytes(bytes);
    disk = Files.write(directory.resolve("disk.raw"), bytes);
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "disk");
  }

  private static String inDirectory(String script) {
    return "cd '" + directory + "'; " + script;
  }

  @Test
  void servesOnAPrivateSocketAndRemovesIt() throws IOException {
    String script =
        "nbdcopy \"$uri\" copy.raw && printf %s \"$unixsocket\" >socket && stat -c %a \"${unixsocket%/*}\" >mode";
    assertThat(cli.good("nbd", "disk", "--run", inDirectory(script))).isEmpty();
    assertThat(directory.resolve("copy.raw")).hasSameBinaryContentAs(disk);
    assertThat(directory.resolve("mode")).hasContent("700");
    assertThat(Path.of(Files.readString(directory.resolve("socket"))).getParent()).doesNotExist();
  }

  @Test
  void warnsOnceOfABrokenReadCacheAndPrintsItsTotals(@TempDir Path other) throws IOException {
    Cli broken = Cli.create(other.resolve("store"));
    broken.good("checkin", disk, "disk");
    Files.createFile(other.resolve("store/read-cache"));
    assertThat(
            broken.run("nbd", "-v", "disk", "--run", "nbdcopy --no-extents \"$uri\" null:").err())
        .containsOnlyOnce("the read cache is off")
        .containsPattern("read cache: hits 0, misses [1-9]\\d*, evictions 0, errors [1-9]");
  }

  @Test
  void passesTheTcpPort() {
    String script = "test -z \"$unixsocket\" && nbdcopy nbd://127.0.0.1:$port/$exportname null:";
    cli.good("nbd", "disk@1", "--listen", "127.0.0.1:0", "--run", script);
  }

  /** The wrapper passes a socket as systemd does, with its default mode. */
  @Test
  void refusesAnActivatedSocketThatAllUsersCanOpen() throws IOException {
    String activate =
        """
        import os, socket, sys
        listener = socket.socket(socket.AF_UNIX)
        listener.bind(sys.argv[1])
        listener.listen()
        os.chmod(sys.argv[1], 0o666)
        os.dup2(listener.fileno(), 3)
        os.set_inheritable(3, True)
        os.environ.update(LISTEN_PID=str(os.getpid()), LISTEN_FDS="1")
        os.execvp(sys.argv[2], sys.argv[2:])
        """;
    // Unlike the test's own directory, everyone can enter this one.
    Path socket = Path.of("/dev/shm", "intarsia-" + UUID.randomUUID());
    try {
      Cli.Outcome outcome =
          Cli.end(cli.start(List.of("python3", "-c", activate, socket.toString()), "nbd", "disk"));
      assertThat(outcome.status()).isEqualTo(1);
      assertThat(outcome.err()).contains("SocketMode=0600", "--insecure");
    } finally {
      Files.deleteIfExists(socket);
    }
  }

  @Test
  void runsNothingIfTheRequestIsInvalid() {
    cli.refused("missing", "nbd", "missing", "--run", inDirectory("touch ran"));
    cli.misused("not JSON", "--json", "nbd", "disk", "--run", inDirectory("touch ran"));
    assertThat(directory.resolve("ran")).doesNotExist();
  }

  @Test
  void keepsTheWritesOfAFailedCommandButCommitsOnlyAfterSuccess() {
    cli.good("checkin", disk, "base");
    cli.good("clone", "base", "vm");
    String write = "qemu-io -f raw -c 'write -q -P 7 0 4k' \"$uri\"; exit 9";
    assertThat(cli.run("nbd", "live/vm", "--commit-on-close", "--run", write).status())
        .isEqualTo(9);
    cli.refused("'vm'", "versions", "vm");
    cli.good("nbd", "live/vm", "--commit-on-close", "--run", "true");
    assertThat(cli.json("versions", "base")).hasSize(1);
    cli.good("nbd", "vm@1", "--run", "qemu-io -r -f raw -c 'read -q -P 7 0 4k' \"$uri\"");
  }

  @Test
  void commitsOnlyAfterTheLastClientHasDisconnected() {
    cli.good("checkin", disk, "late");
    cli.good("clone", "late", "writer");
    String write =
        "qemu-io -f raw -c 'write -q -P 6 4k 4k' -c 'sleep 1500' -c 'write -q -P 7 0 4k' \"$uri\" & "
            + "until qemu-io -r -f raw -c 'read -q -P 6 4k 4k' \"$uri\" >/dev/null; do sleep 0.05; done";
    cli.good("nbd", "live/writer", "--commit-on-close", "--run", write);
    cli.good("nbd", "writer@1", "--run", "qemu-io -r -f raw -c 'read -q -P 7 0 4k' \"$uri\"");
  }

  /** A terminal sends SIGINT to the whole process group, and guestfish survives it. */
  @Test
  void leavesStandardStreamsAndCtrlCToTheCommand() throws IOException {
    String script =
        "trap 'echo caught' INT; read -r line; kill -INT 0; sleep 0.5; nbdinfo --size \"$uri\"; echo $line";
    Cli.Running running =
        cli.start(
            List.of("setsid", "--wait", "env", "--default-signal=INT"),
            "nbd",
            "disk",
            "--run",
            script);
    running.process().getOutputStream().write("typed\n".getBytes(UTF_8));
    Cli.Outcome outcome = Cli.end(running);
    assertThat(new String(outcome.out(), UTF_8)).isEqualTo("caught\n1048576\ntyped\n");
    assertThat(outcome.status()).isZero();
  }

  @Test
  void servesTheCommandUntilItHasHandledSigterm() throws IOException {
    cli.good("clone", "disk", "stopped");
    String script =
        """
        printf %s "$unixsocket" >stopped
        trap 'qemu-io -f raw -c "write -q -P 5 0 4k" "$uri"; exit 0' TERM
        mkfifo never; cat never & echo $! >child; kill $PPID; wait
        """;
    Cli.Outcome outcome = Cli.end(cli.start("nbd", "live/stopped", "--run", inDirectory(script)));
    assertThat(outcome.status()).isEqualTo(143);
    assertThat(Path.of(Files.readString(directory.resolve("stopped"))).getParent()).doesNotExist();
    ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("child")).strip()))
        .ifPresent(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(1)));
    cli.good("nbd", "live/stopped", "--run", "qemu-io -f raw -c 'read -q -P 5 0 4k' \"$uri\"");
  }
}
