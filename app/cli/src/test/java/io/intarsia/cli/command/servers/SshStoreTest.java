package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.PipedSsh;
import io.intarsia.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named pipes replace ssh here; interop/ssh.sh uses a real sshd. */
class SshStoreTest {
  @TempDir Path home;

  @BeforeEach
  void createStores() throws Exception {
    Files.writeString(home.resolve("disk"), "compressible....".repeat(1 << 16));
    Run.good(home, "checkin", home + "/disk", "vm");
    Run.good(home, "--store", vault(), "init");
  }

  private String vault() {
    return home + "/vault";
  }

  /** Runs a client against the forced command of an append-only key. */
  private Run client(String... args) throws Exception {
    return new PipedSsh(home, List.of("--store", vault(), "serve-ssh", "--append-only"))
        .run(Map.of("HOME", home.toString()), args);
  }

  @Test
  void probeOfAnAppendOnlyKeyFailsOnlyWithRetention() throws Exception {
    String url = "ssh://localhost" + vault();
    assertThat(client("push", "--backups", "--probe", url).status()).isZero();

    Run withRetention = client("push", "--backups", "--probe", "--keep-daily=7", url);
    assertThat(withRetention.status()).isNotZero();
    assertThat(withRetention.err()).contains("cannot remove old backups");
  }

  @Test
  void appendOnlyKeyAddsAndReadsButRemovesNothing() throws Exception {
    String url = "ssh://localhost" + vault();
    Run.good(home, "describe", "vm", "not copied");
    Run push = client("push", "--all", url);
    assertThat(push.status()).as(push.err()).isZero();
    assertThat(push.err()).contains("append-only");
    assertThat(client("--store", url, "remove", "vm@1").err()).contains("does not permit");
    assertThat(client("--store", url + "2", "list").err()).contains("restricted to the store");

    assertThat(client("--store", url, "checkout", "vm", home + "/back").status()).isZero();
    assertThat(home.resolve("back")).hasSameBinaryContentAs(home.resolve("disk"));
    assertThat(Files.size(home.resolve("received"))).isLessThan(100_000);

    assertThat(client("--store", url, "checkin", "--keep-file", home + "/disk", "vm").status())
        .isZero();
    assertThat(Files.size(home.resolve("sent"))).isLessThan(100_000);
    assertThat(
            Run.good(
                    home,
                    "--store",
                    vault(),
                    "remove",
                    "vm",
                    "--by-arrival",
                    "--keep-daily",
                    "1",
                    "--keep-within",
                    "1")
                .text())
        .isEmpty();
    assertThat(
            Run.good(home, "--store", vault(), "remove", "vm", "--by-arrival", "--keep-last", "1")
                .text())
        .isEqualTo("removed vm@1\n");
  }
}
