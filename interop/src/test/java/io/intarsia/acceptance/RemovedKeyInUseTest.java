package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rotation leaves running processes without a valid key. */
@Tag("root")
class RemovedKeyInUseTest {
  @TempDir Path directory = Path.of("");

  @Test
  @Timeout(600)
  void processesStopAndKeepTheirWritesUnlessTheyGetAKeyInTime() throws Exception {
    Kernel.required();
    Cli cli = Cli.at(directory.resolve("store"));
    Path old = Files.writeString(directory.resolve("old.key"), "01".repeat(32));
    Path valid = Files.writeString(directory.resolve("valid.key"), "02".repeat(32));
    Path serverKey = Files.copy(old, directory.resolve("server.key"));
    String key = "--key-file=" + valid;
    Path disk = Images.random(directory.resolve("disk"), 1, 1 << 20);
    cli.good("--key-file=" + old, "init", "--encrypt");
    cli.good("--key-file=" + old, "key", "add", "--new-key-file", valid);
    cli.good(key, "checkin", disk, "web");
    cli.good(key, "clone", "web", "a");
    cli.good(key, "clone", "web", "b");
    Path socket = directory.resolve("nbd");
    Path point = directory.resolve("mount");
    byte[] base = Files.readAllBytes(disk);
    List<WritingGuest> guests =
        List.of(
            new WritingGuest("a", () -> GuestDisk.Nbd.open(socket, "live/a"), base, 1),
            new WritingGuest(
                "b", () -> GuestDisk.Mounted.open(point.resolve("live/b.raw")), base, 2));

    try (ServingProcess nbd = ServingProcess.nbd(cli, old, socket).start();
        ServingProcess mount = ServingProcess.mount(cli, old, point).start();
        ServingProcess vm = new EmulatedGuest(cli, old, directory).create().start();
        ServingProcess server = ServingProcess.server(cli, serverKey, api()).start()) {
      for (WritingGuest guest : guests) {
        guest.start();
        guest.awaitWrites();
      }
      assertThat(health()).endsWith("200");
      cli.good(key, "key", "remove", "2"); // nobody uses it, so this rotates
      Cli.Outcome postponed = cli.run(key, "key", "remove", "1");
      assertThat(postponed.status()).as(postponed.err()).isEqualTo(5);
      assertThat(health()).endsWith("200");

      try (Library library =
          Libraries.open(cli.store(), () -> Secret.of(Files.readAllBytes(valid)))) {
        assertThat(library.rotateKey()).isEqualTo(3);
      }
      assertThat(health()).endsWith("503").contains("key was removed");
      Files.write(serverKey, Files.readAllBytes(valid));
      for (ServingProcess stopped : List.of(nbd, mount, vm)) {
        Cli.Outcome outcome = stopped.awaitEnd();
        assertThat(outcome.status()).as(outcome.err()).isEqualTo(1);
        assertThat(outcome.err()).contains("stopped, because your key is no longer valid");
      }
      server.assertRuns();
      assertThat(health()).endsWith("200");
    }

    assertThat(new EmulatedGuest(cli, valid, directory).countWrites()).isPositive();
    for (WritingGuest guest : guests) {
      guest.awaitError();
      Path out = directory.resolve(guest.name() + ".raw");
      cli.good(key, "commit", guest.name(), "of-" + guest.name());
      cli.good(key, "checkout", "of-" + guest.name(), out);
      guest.assertHasWrites(Files.readAllBytes(out), guest.acknowledged());
    }
  }

  @Test
  @Timeout(600)
  void aMountInTheBackgroundLogsWhyItStopped() throws Exception {
    Kernel.required();
    Cli cli = Cli.at(directory.resolve("store"));
    Path old = Files.writeString(directory.resolve("old.key"), "01".repeat(32));
    Path valid = Files.writeString(directory.resolve("valid.key"), "02".repeat(32));
    cli.good("--key-file=" + old, "init", "--encrypt");
    cli.good("--key-file=" + old, "key", "add", "--new-key-file", valid);
    Path log = directory.resolve("log");
    Tool.run("mkfifo", log);
    Path programs = Files.createDirectory(directory.resolve("bin"));
    Path logger =
        Files.writeString(programs.resolve("logger"), "#!/bin/sh\necho \"$*\" >'" + log + "'\n");
    Tool.run("chmod", "+x", logger);
    Path point = Files.createDirectory(directory.resolve("mount"));
    List<String> wrapper = List.of("env", "PATH=" + programs + ":" + System.getenv("PATH"));
    try {
      Cli.Outcome started =
          Cli.end(cli.start(wrapper, "--key-file=" + old, "mount", "--background", point));
      assertThat(started.status()).as(started.err()).isZero();
      removeFirstKeyAndRotate(cli.store(), valid);
      assertThat(Tool.run("cat", log).text())
          .contains(point + ": stopped, because your key is no longer valid");
    } finally {
      cli.start(List.of(), "umount", point).process().waitFor();
    }
  }

  /** Unlike the command, this does not wait for the writers of live images. */
  private static void removeFirstKeyAndRotate(Path store, Path key) throws IOException {
    try (Library library = Libraries.open(store, () -> Secret.of(Files.readAllBytes(key)))) {
      library.removeKey(1);
      library.rotateKey();
    }
  }

  private Path api() {
    return directory.resolve("api");
  }

  /** The body and then the status. */
  private String health() {
    String url = "http://localhost/health";
    return Tool.run("curl", "-sS", "-w", "%{http_code}", "--unix-socket", api(), url).text();
  }
}
