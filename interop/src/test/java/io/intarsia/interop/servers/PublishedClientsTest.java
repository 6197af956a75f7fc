package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * curl, qemu-img and skopeo fetch a disk, anonymously and with a token. {@code interop/publish.sh}
 * adds the slower clients and nginx.
 */
class PublishedClientsTest {
  private static final String CLIENTS =
      """
      cd "$(mktemp -dp "$0")"
      name=$2 token=$3 files=http://${3:+x:$3@}${1#http://}/files/$2/1 repository=docker://${1#http://}/$2
      export HOME=$PWD TMPDIR=$PWD REGISTRY_AUTH_FILE=$PWD/auth.json no_proxy=127.0.0.1
      same() { qemu-img compare -f raw -F qcow2 ../disk.raw "$1"; }

      curl -fsS --remote-name-all "$files/SHA256SUMS" "$files/$name-1.qcow2"
      sha256sum --check --ignore-missing SHA256SUMS
      same "$name-1.qcow2"

      same "$files/$name-1.qcow2"

      skopeo --insecure-policy copy --src-tls-verify=false ${token:+--src-creds x:$token} "$repository" dir:image
      tar -xf "$(find image -type f -size +1000k)" disk/disk.img -O >pulled.qcow2
      same pulled.qcow2
      """;

  @Test
  void clientsDownloadIdenticalDisk(@TempDir Path directory) throws Exception {
    String findDriver = "find /usr/lib* -maxdepth 3 -name block-curl.so | grep .";
    assumeTrue(
        Tool.start(Duration.ofMinutes(1), true, "sh", "-c", findDriver).status() == 0,
        "needs QEMU's HTTP driver, which is not installed (package qemu-block-extra)");
    byte[] data = new byte[1 << 20];
    new Random(1).nextBytes(data);
    Path disk = Files.write(directory.resolve("disk.raw"), data);
    Tool.run("truncate", "-s", "8M", disk);
    Cli cli = Cli.create(directory.resolve("store"));
    // These names also occur in the routes of the OpenStack Image API, version 2.
    cli.good("checkin", disk, "images");
    cli.good("checkin", disk, "schemas");
    cli.good("publish", "images");
    Path password = Files.writeString(directory.resolve("password"), "a password");
    cli.good("user", "add", "anna.test", "--password-file", password);
    cli.good("access", "schemas", "--grant", "anna.test:read");
    String token =
        cli.json("token", "create", "ci", "--user", "anna.test", "--read-only")
            .get("token")
            .asString();
    try (Served server = new Served("serve", cli.store(), "--listen", "127.0.0.1:0")) {
      fetch(directory, server, "images", "");
      fetch(directory, server, "schemas", token);
    }
  }

  private static void fetch(Path directory, Served server, String name, String token) {
    Tool clients =
        Tool.start(
            Duration.ofMinutes(5),
            true,
            "sh",
            "-euxc",
            CLIENTS,
            directory,
            server.address(),
            name,
            token);
    assertThat(clients.status()).as(clients.text()).isZero();
  }
}
