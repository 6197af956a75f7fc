package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Backups of libvirt's VMs. {@code qemu-img} judges what a version has. */
class BackupTest {
  private static final int MIB = 1 << 20;
  private static final int CLUSTER = 64 << 10;

  @SuppressWarnings("NullAway.Init")
  private static Libvirt libvirt;

  @TempDir Path work;
  private Cli cli;

  @BeforeAll
  static void startLibvirt() throws IOException {
    libvirt = Libvirt.start();
  }

  @AfterAll
  static void stopLibvirt() {
    libvirt.close();
  }

  @BeforeEach
  void createStore() {
    cli = Cli.create(work.resolve("store"));
  }

  @Test
  void readsOnlyWhatChangedWhetherTheVmRunsOrNot() throws IOException {
    Path system = disk("system.qcow2");
    Path data = disk("data.raw");
    libvirt.define("web 1", system, data);
    libvirt.virsh("start", "--paused", "web 1");
    libvirt.virsh("checkpoint-create-as", "web 1", "other", "--diskspec", "vdb,checkpoint=no");
    libvirt.write("web 1", 0, 1, 0, 2 * MIB);
    libvirt.write("web 1", 1, 2, MIB, MIB);
    JsonNode first = backUp("web 1");
    assertThat(first.path("image").asString()).isEqualTo("web-1");
    assertThat(whyInFull(first, 0)).contains("first backup");

    libvirt.write("web 1", 0, 3, 5 * MIB, 4096);
    JsonNode running = backUp("web 1");
    assertThat(running.at("/disks/0/readBytes").asLong()).isEqualTo(CLUSTER);
    assertThat(whyInFull(running, 1)).contains("raw");
    assertHas("web-1@2", system, data);

    libvirt.write("web 1", 0, 4, 6 * MIB, 2 * CLUSTER);
    libvirt.virsh("destroy", "web 1");
    JsonNode off = backUp("web 1", "--keep-last", "1");
    assertThat(off.path("consistency").asString()).isEqualTo("off");
    assertThat(off.at("/disks/0/readBytes").asLong()).isEqualTo(2 * CLUSTER);
    assertThat(off.path("removed").toString()).isEqualTo("[1,2]");
    assertHas("web-1@3", system, data);

    libvirt.virsh("start", "--paused", "web 1");
    libvirt.write("web 1", 0, 5, 0, CLUSTER);
    assertThat(backUp("web 1").at("/disks/0/readBytes").asLong()).isEqualTo(CLUSTER);
    assertHas("web-1@4", system, data);
    assertThat(cli.good("cat", "web-1:attachments:/domain.xml"))
        .asString()
        .contains("<name>web 1<");
    assertThat(checkpoints("web 1")).hasSize(2).contains("other");
    assertNothingLeft("web 1", system);
  }

  @Test
  void readsInFullAndSaysWhyWhereTheCheckpointDoesNotHold() throws IOException {
    Path system = disk("system.qcow2");
    libvirt.define("db", system);
    libvirt.virsh("start", "--paused", "db");
    backUp("db");

    libvirt.virsh("blockresize", "db", "vda", "32MiB");
    libvirt.write("db", 0, 1, 20 * MIB, MIB);
    assertThat(whyInFull(backUp("db"), 0)).contains("another size");

    libvirt.write("db", 0, 2, 0, MIB);
    libvirt.kill("db");
    assertThat(whyInFull(backUp("db"), 0)).contains("bitmap was lost");
    assertHas("db@3", system);

    cli.good("remove", "db@3");
    libvirt.virsh("start", "--paused", "db");
    assertThat(whyInFull(backUp("db"), 0)).contains("does not have the checkpoint of db@2");
    assertHas("db@4", system);
    assertThat(checkpoints("db")).hasSize(1);
    assertNothingLeft("db", system);
  }

  @Test
  void followsAVmThatGetsOtherDisks() throws IOException {
    Path system = disk("system.qcow2");
    Path old = work.resolve("old.qcow2");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", "-o", "compat=0.10", old, "16M");
    libvirt.define("files", system);
    backUp("files");
    String uuid = libvirt.virsh("domuuid", "files");

    libvirt.define("files", uuid, system, disk("new.qcow2"), old);
    JsonNode more = backUp("files");
    assertThat(more.at("/disks/0/whyInFull").isNull()).isTrue();
    assertThat(whyInFull(more, 1)).contains("files@1 does not have it");
    assertThat(whyInFull(more, 2)).contains("version 2");
    assertNothingLeft("files", system);

    libvirt.define("files", uuid, disk("system.raw"));
    assertThat(whyInFull(backUp("files"), 0)).contains("raw");
    assertThat(checkpoints("files")).isEmpty();
  }

  @Test
  void aClusterTakesBackups() throws IOException {
    try (TestCluster cluster = new TestCluster()) {
      cli = Cli.create(cluster.host(cluster.create(), work.resolve("host")));
      Path system = disk("system.qcow2");
      libvirt.define("dns", system);
      libvirt.virsh("start", "--paused", "dns");
      libvirt.write("dns", 0, 1, 0, MIB);
      backUp("dns");
      libvirt.write("dns", 0, 2, CLUSTER, CLUSTER);
      assertThat(backUp("dns").at("/disks/0/readBytes").asLong()).isEqualTo(CLUSTER);
      assertHas("dns@2", system);
    }
  }

  @Test
  void aKilledBackupLeavesNothingBehind() throws Exception {
    Path system = disk("system.qcow2");
    libvirt.define("mail", system);
    libvirt.virsh("start", "--paused", "mail");
    backUp("mail");
    List<String> before = checkpoints("mail");
    libvirt.write("mail", 0, 1, MIB, CLUSTER);

    Cli.Running killed = cli.start(waitingWithItsJob(), "backup", "mail");
    while (Files.notExists(work.resolve("begun"))) {
      assertThat(killed.process().isAlive()).isTrue();
      Thread.sleep(20);
    }
    killed.process().destroyForcibly().waitFor();
    libvirt.killAndRestart();
    for (int i = 0; i < 1000 && !checkpoints("mail").equals(before); i++) {
      Thread.sleep(100);
    }
    assertThat(checkpoints("mail")).isEqualTo(before);
    assertNothingLeft("mail", system);

    assertThat(backUp("mail").at("/disks/0/readBytes").asLong()).isEqualTo(CLUSTER);
    assertHas("mail@2", system);
  }

  /** With a {@code virsh} that does not end after a job has begun, as long as its caller lives. */
  private List<String> waitingWithItsJob() throws IOException {
    Path virsh = Files.createDirectory(work.resolve("bin")).resolve("virsh");
    Files.writeString(
        virsh,
        """
        #!/bin/sh
        /usr/bin/virsh "$@" || exit
        case $* in *backup-begin*) touch '%s/begun'; tail --pid=$PPID -f /dev/null ;; esac
        """
            .formatted(work));
    Tool.run("chmod", "+x", virsh);
    String path = "PATH=" + virsh.getParent() + ":" + System.getenv("PATH");
    return Stream.concat(libvirt.environment().stream(), Stream.of(path)).toList();
  }

  @Test
  void oneVmThatFailsDoesNotStopTheOthersOrTakeTheirImages() throws IOException {
    libvirt.define("all-broken", work.resolve("missing.qcow2"));
    libvirt.define("all-good", disk("good.qcow2"));
    cli.good("checkin", disk("template.raw"), "all-good");
    Stream<String> others =
        libvirt.virsh("list", "--all", "--name").lines().filter(vm -> !vm.startsWith("all-"));
    Stream<String> words = Stream.of("--json", "backup", "--all", "--keep-last", "1");
    Object[] command = Stream.concat(words, others.map(vm -> "--exclude=" + vm)).toArray();

    Cli.Outcome outcome = Cli.end(cli.start(libvirt.environment(), command));

    JsonNode vms = JsonMapper.shared().readTree(outcome.out());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(vms.at("/0/error").asString()).contains("missing.qcow2");
    assertThat(vms.at("/1/image").asString()).matches("all-good-[0-9a-f]{8}");
    assertThat(vms.at("/1/version").asInt()).isEqualTo(1);
    assertThat(cli.json("versions", "all-good")).hasSize(1);
  }

  private Path disk(String name) {
    Path file = work.resolve(name);
    Tool.run("qemu-img", "create", "-q", "-f", name.replaceAll(".*\\.", ""), file, "16M");
    return file;
  }

  private JsonNode backUp(String... words) {
    Object[] command = Stream.concat(Stream.of("--json", "backup"), Stream.of(words)).toArray();
    Cli.Outcome outcome = Cli.end(cli.start(libvirt.environment(), command));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return JsonMapper.shared().readTree(outcome.out()).path(0);
  }

  private static String whyInFull(JsonNode backup, int disk) {
    return backup.at("/disks/" + disk + "/whyInFull").asString();
  }

  private static List<String> checkpoints(String vm) {
    return libvirt.virsh("checkpoint-list", vm, "--name").lines().toList();
  }

  private void assertHas(String version, Path... disks) throws IOException {
    for (int i = 0; i < disks.length; i++) {
      Path back = work.resolve("back.raw");
      cli.good("checkout", version, back, "--disk", i);
      Tool.run("qemu-img", "compare", "-U", "-F", "raw", disks[i], back);
      Files.delete(back);
    }
  }

  /** No job, no stand-in, no scratch file, and one bitmap of ours. */
  private void assertNothingLeft(String vm, Path disk) throws IOException {
    assertThat(libvirt.tryVirsh("backup-dumpxml", vm).text()).contains("no domain backup job");
    assertThat(libvirt.virsh("list", "--all", "--name")).doesNotContain("intarsia");
    try (Stream<Path> files = Files.list(work)) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".scratch"));
    }
    String info = Tool.run("qemu-img", "info", "-U", disk).text();
    assertThat(info.lines().filter(line -> line.contains("name: intarsia-"))).hasSizeLessThan(2);
  }
}
