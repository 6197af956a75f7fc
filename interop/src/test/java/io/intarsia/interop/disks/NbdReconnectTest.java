package io.intarsia.interop.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** QEMU keeps running while the server restarts and the names of its exports change. */
@Tag("daemon")
class NbdReconnectTest {
  private static final String ERROR = "error";

  @TempDir Path directory = Path.of("");

  /** The client starts with a disk of ones; {@code TWO} is a disk of twos. */
  @ParameterizedTest(name = "{0}: {3} after {4}")
  @CsvSource(
      textBlock =
          """
          # socket, exported before, and after, export name, commands, old client, new client
          unix, a, a, a, checkin TWO a, 01, 02
          tcp, a, a, a, checkin TWO a, 01, 02
          unix, a, a, a@1, checkin TWO a, 01, error
          unix, a, a, '', checkin TWO a, 01, 02
          unix, a, b, '', checkin TWO b, error, 02
          unix, , , a@latest/d0, checkin TWO a, 01, 02
          unix, , , a@1, rename a b; checkin TWO a, 01, 02
          unix, , , a, remove a@1; checkin TWO a, error, 02
          unix, , , live/vm, commit vm b, 01, 01
          unix, , , live/vm, discard --force vm; checkin TWO a; clone a vm, error, 02
          """)
  void aClientGetsTheDiskThatItHadOrAnError(
      String socket,
      @Nullable String before,
      @Nullable String after,
      String export,
      String commands,
      String oldClient,
      String newClient)
      throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk(1), "a");
    cli.good("clone", "a", "vm");
    Served first =
        serve(cli, socket.equals("tcp") ? "127.0.0.1:0" : "unix:" + directory.resolve("s"), before);
    String uri =
        socket.equals("tcp") ? "nbd://" + first.address() + "/" + export : first.uri(export);
    try (Qemu vm = new Qemu("-r", uri, oldClient.equals(ERROR) ? 1 : 60)) {
      try (first) {
        assertThat(vm.firstByte()).isEqualTo("01");
      }
      for (String command : commands.split("; ", -1)) {
        Path two = disk(2);
        cli.good(
            Stream.of(command.split(" ", -1))
                .map(word -> word.equals("TWO") ? two : word)
                .toArray());
      }
      try (Served _ = serve(cli, first.address(), after)) {
        try (Qemu other = new Qemu("-r", uri, 0)) {
          assertThat(other.firstByte()).isEqualTo(newClient);
        }
        assertThat(vm.firstByte()).isEqualTo(oldClient);
      }
    }
  }

  @Test
  void onlyTheFirstProcessWritesBeforeAndAfterARestart() throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk(1), "a");
    cli.good("clone", "a", "vm");
    Served server = serve(cli, "unix:" + directory.resolve("s"), null);
    String uri = server.uri("live/vm");
    try (Qemu first = new Qemu("", uri, 60);
        Qemu second = new Qemu("", uri, 1)) {
      try (server) {
        second.run("read 0 4k");
        assertThat(first.writes(2)).isTrue();
        assertThat(second.writes(3)).isFalse();
        assertThat(second.firstByte()).isEqualTo("02");
      }
      try (Served _ = serve(cli, server.address(), null)) {
        assertThat(second.writes(3)).isFalse();
        assertThat(first.writes(4)).isTrue();
        try (Qemu destination = new Qemu("", uri, 0)) {
          assertThat(first.writes(5)).isTrue();
          first.run("close");
          assertThat(destination.writes(6)).isTrue();
        }
      }
    }
  }

  private static Served serve(Cli cli, String address, @Nullable String export) {
    return export == null
        ? new Served(cli.store(), "--listen", address)
        : new Served(cli.store(), "--listen", address, export);
  }

  private Path disk(int value) throws IOException {
    byte[] bytes = new byte[4096];
    Arrays.fill(bytes, (byte) value);
    return Files.write(directory.resolve("disk.raw"), bytes);
  }

  private static final class Qemu implements AutoCloseable {
    private final Process process;

    Qemu(String options, String uri, int reconnectSeconds) throws IOException {
      process = new ProcessBuilder("qemu-io").redirectErrorStream(true).start();
      untilPrompt();
      run(
          "open "
              + options
              + " -o driver=raw,file.reconnect-delay="
              + reconnectSeconds
              + " "
              + uri);
    }

    String firstByte() throws IOException {
      Matcher dump = Pattern.compile("00000000: +(\\w\\w)").matcher(run("read -v 0 1"));
      return dump.find() ? dump.group(1) : ERROR;
    }

    boolean writes(int value) throws IOException {
      return run("write -P " + value + " 0 512").contains("wrote 512/512");
    }

    private String run(String command) throws IOException {
      process.outputWriter(StandardCharsets.UTF_8).append(command).append('\n').flush();
      return untilPrompt();
    }

    private String untilPrompt() throws IOException {
      StringBuilder output = new StringBuilder();
      while (output.indexOf("qemu-io> ") < 0) {
        int next = process.getInputStream().read();
        assertThat(next).as("%s", output).isNotNegative();
        output.append((char) next);
      }
      return output.toString();
    }

    @Override
    public void close() throws InterruptedException {
      process.destroyForcibly().waitFor();
    }
  }
}
