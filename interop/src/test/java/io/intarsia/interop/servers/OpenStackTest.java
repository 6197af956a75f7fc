package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenStack's own client against the image service. {@code interop/openstack/tempest.sh} runs its
 * whole conformance suite.
 */
@Tag("slow")
class OpenStackTest {
  @TempDir Path directory = Path.of("");

  /** A mock Keystone that maps every token to the same project. */
  private static void identify(HttpExchange exchange) throws IOException {
    byte[] answer =
        """
        {"token": {"project": {"id": "web"}, "roles": [{"name": "member"}], "expires_at": "2099-01-01T00:00:00Z"}}
        """
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  @Test
  void roundTripsCompressedImageThroughGlance() throws Exception {
    Path image = directory.resolve("image.qcow2");
    Tool.script(
        directory,
        "mkdir files; seq 30000 > files/numbers; truncate -s 4M disk; mkfs.ext4 -qFd files disk;"
            + " qemu-img convert -c -O qcow2 disk image.qcow2");
    HttpServer identity =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    identity.createContext("/v3/auth/tokens", OpenStackTest::identify);
    identity.start();
    Cli cli = Cli.create(directory.resolve("store"));
    try (Served server =
        new Served(
            "serve",
            cli.store(),
            "--listen",
            "127.0.0.1:0",
            "--keystone",
            "http://127.0.0.1:" + identity.getAddress().getPort())) {
      String created =
          glance(
              server,
              "image-create --name 'Debian 12' --disk-format qcow2 --container-format bare --file "
                  + image);
      String id = created.replaceAll("(?s).*\\| id +\\| ([0-9a-f-]{36}) .*", "$1");
      assertThat(created).contains("active");
      assertThat(cli.json("list").get(0).get("image").asString())
          .isEqualTo("Debian-12-" + id.substring(0, 8));
      glance(server, "image-download --file " + directory.resolve("copy") + " " + id);
      assertThat(Files.mismatch(image, directory.resolve("copy"))).isEqualTo(-1);
    } finally {
      identity.stop(0);
    }
  }

  private String glance(Served server, String words) {
    return Tool.run(
            "sh",
            "-c",
            "HOME=$0 exec /usr/bin/glance --os-auth-token any --os-image-url $1/image " + words,
            directory,
            server.address())
        .text();
  }
}
