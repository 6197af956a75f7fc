package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Served;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImages;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Backups of VMs whose disks are live images, compared with a model of each disk. */
@Tag("daemon")
@Needs(Privilege.HIDE_ROOT)
class BackupOfLiveImageTest {
  private static final int MIB = 1 << 20;
  private static final int PAGE = 4 << 10;

  @SuppressWarnings("NullAway.Init")
  private static Libvirt libvirt;

  @SuppressWarnings("NullAway.Init")
  private static ResidentCli resident;

  /** First in the resident JVM's PATH. */
  @TempDir static Path programs;

  @TempDir Path work;
  private final Random random = new Random(1);
  private Cli cli;

  @BeforeAll
  static void startLibvirt() throws IOException {
    libvirt = Libvirt.start();
    String path = "PATH=" + programs + ":" + System.getenv("PATH");
    resident =
        new ResidentCli(Stream.concat(libvirt.environment().stream(), Stream.of(path)).toList());
  }

  @AfterAll
  static void stopLibvirt() {
    resident.close();
    libvirt.close();
  }

  @BeforeEach
  void createStore() {
    cli = Cli.create(work.resolve("store"));
  }

  @AfterEach
  void removeVms() throws IOException {
    Files.deleteIfExists(programs.resolve("virsh"));
    libvirt.clear();
  }

  @Test
  void withoutABitmapOnlyTheOverlaysAreRead() throws Exception {
    byte[] grown = Arrays.copyOf(createClone(cli, "system", "--size", "12M"), 12 * MIB);
    byte[][] disks = {grown, createClone(cli, "data")};
    try (Served server = serve(cli)) {
      start(server, "system", "data");
      write(disks, 0, MIB);
      write(disks, 0, 10 * MIB);
      write(disks, 1, 2 * MIB);
      assertReads(backUp(disks), 2 * PAGE, PAGE);

      write(disks, 1, 3 * MIB);
      assertReads(backUp(disks), 0, PAGE);

      assertThat(Cli.end(cli.start("commit", "data", "committed")).status()).isZero();
      write(disks, 1, 4 * MIB);
      libvirt.virsh("destroy vm; start --paused vm");
      libvirt.writeWithoutFlush("vm", 1, 9, 5 * MIB, PAGE);
      Arrays.fill(disks[1], 5 * MIB, 5 * MIB + PAGE, (byte) 9);
      assertReads(backUp(disks), 2 * PAGE, 2 * PAGE);

      libvirt.virsh("destroy", "vm");
      assertReads(backUp(disks), 2 * PAGE, 2 * PAGE);
      assertThat(backUp(disks, "--no-checkpoint").at("/disks/1/readBytes").asLong())
          .isEqualTo(8 * MIB);
    }
  }

  @Test
  void afterAutomaticCommitsABackupBuildsOnTheTemplateOrOnTheLastBackup() throws Exception {
    byte[][] disks = {createClone(cli, "system"), new byte[8 * MIB]};
    cli.good("clone", "--empty", "--size", "8M", "data");
    try (Served server = serve(cli)) {
      start(server, "system", "data");
      // Two commits store adjacent blocks as two chunks, and the backup stores them as one.
      for (int offset : List.of(MIB, MIB + PAGE)) {
        write(disks, 0, offset);
        write(disks, 1, offset);
        restartAfterAutomaticCommit();
      }
      JsonNode first = backUp(disks);
      assertThat(first.at("/disks/0/readBytes").asLong()).isEqualTo(2 * PAGE);
      assertThat(first.at("/disks/1/readBytes").asLong()).isLessThan(MIB);

      write(disks, 0, 5 * MIB);
      write(disks, 1, 5 * MIB);
      restartAfterAutomaticCommit();
      cli.good("gc");
      write(disks, 1, 6 * MIB);
      assertReads(backUp(disks), PAGE, 2 * PAGE);

      // The base is now the same as at the last backup, but that had a write on top.
      libvirt.write("vm", 1, 0, 6 * MIB, PAGE);
      Arrays.fill(disks[1], 6 * MIB, 6 * MIB + PAGE, (byte) 0);
      restartAfterAutomaticCommit();
      assertThat(backUp(disks).at("/disks/0/readBytes").asLong()).isZero();
      libvirt.virsh("destroy", "vm");
    }
  }

  private void restartAfterAutomaticCommit() throws IOException {
    libvirt.virsh("destroy", "vm");
    try (Library library = Libraries.open(cli.store());
        LiveImages images = new LiveImages(library)) {
      while (images.list().stream().anyMatch(image -> image.usedBy() != null)) {
        LockSupport.parkNanos(10_000_000);
      }
      images.commitPrivately(List.of("system", "data"));
    }
    libvirt.virsh("start", "--paused", "vm");
  }

  @Test
  void aCommitJustBeforeThePointInTimeRestartsTheBackup() throws Exception {
    byte[][] disks = {createClone(cli, "system")};
    Files.writeString(
        programs.resolve("virsh"),
        """
        #!/bin/sh
        cd '%s'
        case $* in *backup-begin*)
          if [ -s commits ]; then
            /usr/bin/virsh qemu-monitor-command vm --hmp 'qemu-io -d virtio-disk0/virtio-backend "write -P 7 0 4k"'
            '%s' --store store commit system committed
            truncate -s -1 commits
          fi </dev/null >/dev/null 2>&1
        esac
        exec /usr/bin/virsh "$@"
        """
            .formatted(work, Cli.program(work)));
    Tool.run("chmod", "+x", programs.resolve("virsh"));
    Arrays.fill(disks[0], 0, PAGE, (byte) 7);
    try (Served server = serve(cli)) {
      start(server, "system");
      write(disks, 0, MIB);
      Files.writeString(work.resolve("commits"), "1");
      assertReads(backUp(disks), 0);
      assertThat(cli.json("versions", "committed")).hasSize(1);

      libvirt.virsh("destroy vm; start --paused vm");
      Files.writeString(work.resolve("commits"), "123");
      assertThat(whyInFull(backUp(disks))).contains("was committed");
      libvirt.virsh("destroy", "vm");
    }
  }

  @Test
  void anotherStoresLiveImageOfTheSameNameIsReadInFull() throws Exception {
    Cli other = Cli.create(work.resolve("other"));
    createClone(cli, "system");
    byte[][] disks = {createClone(other, "system")};
    try (Served own = serve(cli);
        Served foreign = serve(other)) {
      libvirt.defineWith("neighbor", disk(own, "system", 0));
      libvirt.virsh("start", "--paused", "neighbor");
      start(foreign, "system");
      assertThat(whyInFull(backUp(disks))).contains("not known to be a live image of this store");
      libvirt.clear();
    }
  }

  @Test
  void aSnapshotOnTopIsReadInFull() throws Exception {
    byte[][] disks = {createClone(cli, "system")};
    try (Served server = serve(cli)) {
      start(server, "system");
      String top = "vda,snapshot=external,file=" + work.resolve("top.qcow2");
      libvirt.virsh("snapshot-create-as", "vm", "--disk-only", "--no-metadata", "--diskspec", top);
      write(disks, 0, MIB);
      assertThat(whyInFull(backUp(disks))).contains("plain raw disk");
      libvirt.virsh("destroy", "vm");
    }
  }

  /** Creates a live image of a new image with random data, and returns that data. */
  private byte[] createClone(Cli store, String name, String... options) throws IOException {
    byte[] bytes = new byte[8 * MIB];
    random.nextBytes(bytes);
    store.good("checkin", Files.write(work.resolve("template.raw"), bytes), name + "-template");
    store.good(
        Stream.concat(Stream.of("clone", name + "-template", name), Stream.of(options)).toArray());
    return bytes;
  }

  private static Served serve(Cli store) {
    return new Served(store.store(), "--listen", "unix:" + store.store() + ".sock");
  }

  private static void start(Served server, String... images) throws IOException {
    StringBuilder devices = new StringBuilder();
    for (int i = 0; i < images.length; i++) {
      devices.append(disk(server, images[i], i));
    }
    libvirt.defineWith("vm", devices.toString());
    libvirt.virsh("start", "--paused", "vm");
  }

  private static String disk(Served server, String image, int number) {
    return """
    <disk type='network' device='disk'><driver name='qemu' type='raw'/><target dev='vd%c' bus='virtio'/>
    <source protocol='nbd' name='live/%s'><host transport='unix' socket='%s'/></source></disk>
    """
        .formatted((char) ('a' + number), image, server.address().substring("unix:".length()));
  }

  private void write(byte[][] disks, int disk, int offset) {
    int value = 1 + random.nextInt(255);
    libvirt.write("vm", disk, value, offset, PAGE);
    Arrays.fill(disks[disk], offset, offset + PAGE, (byte) value);
  }

  /** Also compares the backup with the disks. */
  private JsonNode backUp(byte[][] disks, String... options) throws IOException {
    Cli.Outcome outcome =
        resident.run(
            cli, Stream.concat(Stream.of("--json", "backup", "vm"), Stream.of(options)).toArray());
    assertThat(outcome.status()).as(outcome.err()).isZero();
    Path back = work.resolve("back.raw");
    for (int i = 0; i < disks.length; i++) {
      cli.good("checkout", "vm", back, "--disk", i);
      assertThat(Arrays.mismatch(Files.readAllBytes(back), disks[i])).isNegative();
      Files.delete(back);
    }
    return JsonMapper.shared().readTree(outcome.out()).path(0);
  }

  private static void assertReads(JsonNode backup, long... bytes) {
    assertThat(backup.path("disks")).allMatch(disk -> disk.path("whyInFull").isNull());
    assertThat(
            backup
                .path("disks")
                .valueStream()
                .mapToLong(d -> d.path("readBytes").asLong())
                .toArray())
        .containsExactly(bytes);
  }

  private static String whyInFull(JsonNode backup) {
    return backup.at("/disks/0/whyInFull").asString();
  }
}
