package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads disks exported by qemu-nbd, nbdkit and Intarsia itself. */
@Tag("daemon")
class NbdClientTest {
  private static final int CLUSTER = 64 << 10;
  private static final String NBDKIT = "nbdkit -U socket -P pid ";

  @TempDir static Path shared = Path.of("");
  private static Path disk = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));
  private static String id = "";

  @TempDir Path directory = Path.of("");

  @BeforeAll
  static void storeTheFile() throws IOException {
    Path tree = Images.tree(shared.resolve("tree"), 5);
    disk = Images.ext(shared.resolve("disk.raw"), "-t ext4", tree, "40M");
    cli = Cli.create(shared.resolve("store"));
    id = cli.json("checkin", disk, "disk").get("id").asString();
    cli.good("checkin", Images.random(shared.resolve("small.raw"), 5, CLUSTER), "small");
  }

  /** Runs a command that forks a server, and waits for the PID file, which nbdkit writes late. */
  private void serve(String command) {
    Tool.script(
        directory, "disk='" + disk + "'; " + command + "; until [ -s pid ]; do sleep 0.02; done");
  }

  @AfterEach
  void killServer() throws IOException {
    Path pid = directory.resolve("pid");
    if (Files.exists(pid)) {
      ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
          .ifPresent(ProcessHandle::destroyForcibly);
      Files.delete(pid);
      Files.deleteIfExists(directory.resolve("socket"));
    }
  }

  /** Has no path, like the URIs that nbdkit prints. */
  private String uri() {
    return "nbd+unix://?socket=" + directory.resolve("socket");
  }

  /** Uses a new store, so that everything is read and nothing is deduplicated. */
  private void assertSameVersion(String uri) {
    Cli other = Cli.create(directory.resolve("store"));
    assertThat(other.json("checkin", uri, "disk").get("id").asString()).isEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "qemu-nbd --fork --pid-file=$PWD/pid -t -r -f raw -k $PWD/socket $disk",
        NBDKIT + "memory 40M; nbdcopy $disk 'nbd+unix://?socket=socket'",
        NBDKIT + "--no-sr file $disk",
        NBDKIT + "--mask-handshake=0 file $disk",
        NBDKIT + "--mask-handshake=2 file $disk",
        NBDKIT + "--filter=error file $disk error-extents-rate=100%",
        NBDKIT + "--filter=limit --filter=delay file $disk limit=1 rdelay=5ms delay-extents=5ms",
        NBDKIT + "--filter=error file $disk error-pread-rate=10% error-extents-rate=10%",
        NBDKIT
            + "--filter=blocksize-policy file $disk blocksize-error-policy=error"
            + " blocksize-minimum=64K blocksize-preferred=64K blocksize-maximum=192K"
      })
  void exportYieldsSameVersionAsItsFile(String server) {
    serve(server);
    assertSameVersion(uri());
  }

  @Test
  void intarsiaExportYieldsSameVersionAsItsFile() throws InterruptedException {
    try (Served served = new Served(cli.store(), "--listen", "unix:" + directory + "/socket")) {
      assertSameVersion(served.uri("disk"));
    }
  }

  @Test
  void reconnectsAfterServerRestart() throws IOException {
    serve(NBDKIT + "file $disk");
    try (RemoteDisk remote = RemoteDisk.open(NbdAddress.parse(uri()))) {
      assertThat(remote.read(0, 4096)).hasSize(4096);
      killServer();
      serve(NBDKIT + "file $disk");
      assertThat(Arrays.mismatch(remote.read(0, 40 << 20), Files.readAllBytes(disk))).isNegative();
    }
  }

  @Test
  void createsNoVersionFromUnreadableDisk() {
    serve(NBDKIT + "--filter=error file $disk error-pread-rate=100%");
    cli.refused("cannot read the disk", "checkin", uri(), "broken");
    cli.refused("broken", "show", "broken");
  }

  /** The disk has 6 GiB. Every fifth dirty cluster is zeroed, a change that transfers no data. */
  @Test
  void fetchesOnlyDirtyRanges() throws IOException {
    Random random = Sample.random(38);
    TreeSet<Long> dirty = new TreeSet<>();
    random.longs(200, 1, (6L << 30) / CLUSTER).forEach(each -> dirty.add(each * CLUSTER));
    Path image = directory.resolve("disk.qcow2");
    Tool.run("qemu-img", "create", "-f", "qcow2", "-b", disk, "-F", "raw", image, "6G");
    Tool.run("qemu-img", "bitmap", "--add", image, "since");
    List<Object> writes = new ArrayList<>(List.of("qemu-io", "-t", "unsafe", image));
    for (long at : dirty) {
      String what = pattern(at) == 0 ? "-z" : "-P " + pattern(at);
      writes.addAll(List.of("-c", "write " + what + " " + at + " " + CLUSTER));
    }
    Tool.run(writes.toArray());
    serve("qemu-nbd --fork --pid-file=$PWD/pid -t -r -B since -k $PWD/socket disk.qcow2");
    NbdAddress address = NbdAddress.parse(uri());
    assertThatThrownBy(() -> RemoteDisk.openSnapshot(address, "other"))
        .hasMessageContaining("no dirty bitmap 'other'");
    try (RemoteDisk remote = RemoteDisk.openSnapshot(address, "since")) {
      ChangedRanges changes = remote.changes();
      List<Long> found = new ArrayList<>();
      byte[] expected = new byte[CLUSTER];
      for (long at = changes.nextChanged(0); at < remote.size(); ) {
        found.add(at);
        Arrays.fill(expected, pattern(at));
        assertThat(remote.read(at, CLUSTER)).isEqualTo(expected);
        at = changes.nextChanged(at + CLUSTER);
      }
      assertThat(found).containsExactlyElementsOf(dirty);
      assertThat(remote.readBytes())
          .isEqualTo(CLUSTER * dirty.stream().filter(at -> pattern(at) != 0).count());
      assertThatThrownBy(() -> remote.read(0, 1))
          .hasMessageContaining("only ranges marked as dirty");
    }
  }

  /** The disk has 8 MiB of L2 tables, of which the change needs 64 KiB. */
  @Test
  void asksOnlyForTheAllocationOfDirtyRanges() throws IOException {
    Tool.script(
        directory,
        """
        qemu-img create -q -f qcow2 disk.qcow2 64G
        seq -f 'write -q %.0fM 4k' 0 512 65535 | qemu-io -t unsafe disk.qcow2
        qemu-img bitmap --add disk.qcow2 since
        qemu-io -c 'write -q -P 7 40G 4k' disk.qcow2
        """);
    serve("qemu-nbd --fork --pid-file=$PWD/pid -t -r -B since -k $PWD/socket disk.qcow2");
    long before = bytesReadByServer();
    try (RemoteDisk remote = RemoteDisk.openSnapshot(NbdAddress.parse(uri()), "since")) {
      assertThat(remote.read(40L << 30, 4096)).containsOnly(7);
      assertThat(remote.direct(() -> 0).nextData(CLUSTER)).isEqualTo(512 << 20);
    }
    assertThat(bytesReadByServer() - before).isLessThan(1 << 20);
  }

  private long bytesReadByServer() throws IOException {
    Path counters = Path.of("/proc", Files.readString(directory.resolve("pid")).strip(), "io");
    return Long.parseLong(Files.readAllLines(counters).getFirst().replace("rchar: ", ""));
  }

  /**
   * QEMU's blkdebug driver fails allocation queries, which reads need too, but not those of the
   * bitmap.
   */
  @Test
  void dirtyRangesOfUnknownAllocationAreNotTakenForHoles() throws IOException {
    Tool.script(
        directory,
        """
        qemu-img create -q -f qcow2 disk.qcow2 1M
        qemu-io -c 'write -q -P 7 0 1M' disk.qcow2
        qemu-img bitmap --add disk.qcow2 since
        qemu-io -c 'write -q -P 8 64k 64k' disk.qcow2
        """);
    serve(
        "qemu-nbd --fork --pid-file=$PWD/pid -t -r -B since -k $PWD/socket --image-opts"
            + " driver=blkdebug,inject-error.0.event=none,inject-error.0.iotype=block-status,"
            + "image.driver=qcow2,image.file.filename=disk.qcow2");
    NbdAddress address = NbdAddress.parse(uri());
    try (RemoteDisk remote = RemoteDisk.openSnapshot(address, "since")) {
      assertThat(remote.changes().nextChanged(0)).isEqualTo(CLUSTER);
      assertThatThrownBy(() -> remote.read(CLUSTER, CLUSTER))
          .hasMessageContaining("cannot read the disk");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"genrsa -traditional 2048", "ecparam -genkey -name secp384r1"})
  void tlsAcceptsTraditionalKeysAndSslCertFile(String generate) throws InterruptedException {
    Tool.script(
        directory,
        "openssl "
            + generate
            + " >key.pem; openssl req -x509 -key key.pem -subj /CN=test -out cert.pem"
            + " -addext subjectAltName=IP:127.0.0.1");
    Path certificate = directory.resolve("cert.pem");
    Path key = directory.resolve("key.pem");
    try (Served served =
        new Served(
            cli.store(), "--listen", "127.0.0.1:0", "--tls-cert", certificate, "--tls-key", key)) {
      String uri = "nbds://" + served.address() + "/small";
      Cli other = Cli.create(directory.resolve("store"));
      other.refused("set SSL_CERT_FILE", "checkin", uri, "disk");
      List<String> environment = List.of("env", "SSL_CERT_FILE=" + certificate);
      Cli.Outcome outcome = Cli.end(other.start(environment, "checkin", uri, "disk"));
      assertThat(outcome.status()).as(outcome.err()).isZero();
    }
  }

  private static byte pattern(long offset) {
    return (byte) (offset / CLUSTER % 5);
  }
}
