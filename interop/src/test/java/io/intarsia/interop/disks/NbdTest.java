package io.intarsia.interop.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests exports with the NBD clients of libnbd, nbdkit and QEMU. */
@Tag("daemon")
class NbdTest {
  /** Not a multiple of the block size. */
  private static final long SIZE = (40 << 20) + 512;

  /** Debian's Python, which has the libnbd bindings. */
  private static final String PYTHON = "/usr/bin/python3";

  @TempDir static Path directory = Path.of("");
  private static Path disk = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));
  private static Served served;

  @BeforeAll
  static void serve() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 5);
    disk = Images.ext(directory.resolve("disk.raw"), "-t ext4", tree, "40M");
    Images.resize(disk, SIZE);
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "disk");
    try (Library library = Libraries.open(cli.store());
        LiveImages live = new LiveImages(library)) {
      for (String name : List.of("copied", "patterns", "wrong")) {
        live.createEmpty(name, SIZE);
      }
    }
    served = new Served(cli.store(), "--listen", "unix:" + directory.resolve("socket"));
  }

  @AfterAll
  static void stopServer() throws InterruptedException {
    served.close();
  }

  @Test
  void clientsReadVersionsExactly() {
    String uri = served.uri("disk");
    assertThat(Tool.run("nbdinfo", "--list", served.uri("")).text())
        .contains("export=\"disk\":", "export=\"live/copied\":", "is_read_only: true");
    assertThat(Tool.run("nbdinfo", "--map", uri).text()).contains("data", "hole,zero");
    Path copy = directory.resolve("copy.raw");
    Tool.run("nbdcopy", uri, copy);
    Tool.run("cmp", disk, copy);
    Tool.run("qemu-img", "compare", "-f", "raw", "-F", "raw", disk, uri);
    Tool.run("qemu-img", "compare", "-f", "raw", "-F", "raw", disk, served.uri("disk@1/d0"));
  }

  /** The checkwrite filter fails unless the written data matches the export, including holes. */
  @Test
  void liveImageStoresCopiedDisk() {
    String uri = served.uri("live/copied");
    Tool.run("nbdcopy", "--flush", disk, uri);
    Tool.run(
        "nbdkit",
        "-U",
        "-",
        "--filter=checkwrite",
        "nbd",
        "uri=" + uri,
        "--run",
        "nbdcopy '" + disk + "' \"$uri\"");
    Tool.run("qemu-img", "convert", "-n", "-f", "raw", "-O", "raw", disk, uri);
    Tool.run("qemu-img", "compare", "-f", "raw", "-F", "raw", disk, uri);
  }

  /**
   * QEMU applies the same random operations to a live image and to a file. A trimmed range must
   * read as zeros. The file gets zeros instead, because its file system may ignore a trim.
   */
  @Test
  void writesZeroesAndTrimsMatchRegularFile() throws IOException {
    Random random = Sample.varyingRandom(24);
    List<String> work = new ArrayList<>(List.of("qemu-io", "-f", "raw", "-d", "unmap"));
    work.addAll(List.of("-c", "write -P 255 0 20M")); // data for the trims to remove
    for (int i = 0; i < 150; i++) {
      long offset = random.nextLong(SIZE - 1);
      long length = 1 + random.nextLong(Math.min(SIZE - offset, 1L << (8 + random.nextInt(14))));
      String range = " " + offset + " " + length;
      work.add("-c");
      work.add(
          switch (random.nextInt(7)) {
            case 0 -> "write -z" + range;
            case 1 -> "write -z -u" + range;
            case 2 -> "write -f -P " + random.nextInt(256) + range;
            case 3 -> "read" + range;
            // QEMU may drop the parts of a trim that are not whole sectors.
            case 4 -> "discard " + offset / 512 * 512 + " " + Math.ceilDiv(length, 512) * 512;
            default -> "write -P " + random.nextInt(256) + range;
          });
    }
    work.add("-c");
    work.add("flush");
    Path file = directory.resolve("patterns.raw");
    Images.resize(Files.createFile(file), SIZE);
    String uri = served.uri("live/patterns");
    runQemuIo(work.stream().map(word -> word.replace("discard", "write -z")).toList(), file);
    runQemuIo(work, uri);
    Tool.run("qemu-img", "compare", "-f", "raw", "-F", "raw", file, uri);
  }

  private static void runQemuIo(List<String> command, Object target) {
    List<Object> words = new ArrayList<>(command);
    words.add(target);
    assertThat(Tool.run(words.toArray()).text()).doesNotContain("failed");
  }

  /** Invalid requests get the error that the specification requires, and the next one succeeds. */
  @Test
  void rejectsInvalidRequestsAndKeepsServing() {
    String script =
        """
        import errno, nbd, sys
        def client(uri):
            h = nbd.NBD()
            h.add_meta_context("base:allocation")
            h.connect_uri(uri)
            h.set_strict_mode(0)
            return h
        def refused(number, request):
            try:
                request()
            except nbd.Error as e:
                assert e.errnum == number, (e, number)
            else:
                raise AssertionError(number)
            h.pread(512, 0)
        h = client(sys.argv[1])
        size = h.get_size()
        block = bytes(512)
        refused(errno.EINVAL, lambda: h.pread(512, size))
        refused(errno.EINVAL, lambda: h.pread(33 << 20, 0))
        refused(errno.EINVAL, lambda: h.pread(0, 0))
        refused(errno.EINVAL, lambda: h.pread(512, 2**63 - 512))
        refused(errno.EINVAL, lambda: h.pread(512, 0, 1 << 9))
        refused(errno.ENOSPC, lambda: h.pwrite(block, size - 511))
        refused(errno.EINVAL, lambda: h.pwrite(bytes(33 << 20), 0))
        refused(errno.EINVAL, lambda: h.trim(2**32 - 1, 0))
        refused(errno.ENOSPC, lambda: h.zero(2**32 - 1, 0))
        refused(errno.ENOTSUP, lambda: h.zero(512, 0, nbd.CMD_FLAG_FAST_ZERO | nbd.CMD_FLAG_NO_HOLE))
        refused(errno.EINVAL, lambda: h.block_status(512, size, lambda *a: 0))
        h.shutdown()
        h = client(sys.argv[2])
        refused(errno.EPERM, lambda: h.pwrite(block, 0))
        refused(errno.EPERM, lambda: h.trim(512, 0))
        refused(errno.EPERM, lambda: h.zero(512, 0))
        h.flush()
        h.shutdown()
        """;
    Tool.run(PYTHON, "-c", script, served.uri("live/wrong"), served.uri("disk"));
  }

  @Test
  void tlsAcceptsOnlyClientsSignedByTheCa() throws InterruptedException {
    Tool.script(
        directory,
        """
        mkdir pki && cd pki
        ec='-newkey ec -pkeyopt ec_paramgen_curve:prime256v1'
        openssl req -x509 $ec -nodes -keyout ca-key.pem -out ca-cert.pem -subj /CN=ca
        for name in server client; do
          key=$ec
          [ $name = server ] || key='-newkey rsa:2048'
          openssl req $key -nodes -keyout $name-key.pem -out $name.csr -subj /CN=$name
          printf 'subjectAltName=IP:127.0.0.1' > $name.ext
          openssl x509 -req -in $name.csr -CA ca-cert.pem -CAkey ca-key.pem -CAcreateserial \\
            -extfile $name.ext -out $name-cert.pem
        done
        mkdir other && cp ca-cert.pem other
        """);
    Path pki = directory.resolve("pki");
    try (Served secure =
        new Served(
            directory.resolve("store"),
            "disk",
            "--listen",
            "127.0.0.1:0",
            "--tls-cert",
            pki.resolve("server-cert.pem"),
            "--tls-key",
            pki.resolve("server-key.pem"),
            "--tls-ca",
            pki.resolve("ca-cert.pem"))) {
      String uri = "nbds://" + secure.address() + "/?tls-certificates=" + pki;
      Path copy = directory.resolve("tls.raw");
      Tool.run("nbdcopy", uri, copy);
      Tool.run("cmp", disk, copy);
      cli.good("checkin", uri, "secure");
      assertThat(cli.json("digest", "secure").get("sha256").asString())
          .isEqualTo(cli.json("digest", "disk").get("sha256").asString());
      cli.refused("TLS is required", "checkin", "nbd://" + secure.address() + "/disk", "plain");
      Tool untrusted = Tool.upTo(1, "nbdinfo", uri + "/other");
      assertThat(untrusted.status()).as(untrusted.text()).isEqualTo(1);
      Tool plain = Tool.upTo(1, "nbdinfo", "nbd://" + secure.address() + "/disk");
      assertThat(plain.status()).as(plain.text()).isEqualTo(1);
    }
  }
}
