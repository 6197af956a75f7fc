package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.TestCluster;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Fat;
import io.intarsia.interop.Tool;
import io.intarsia.interop.inspect.WindowsProgramsTest;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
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

/** Backups of libvirt VMs. {@code qemu-img} compares each version with the disk. */
@Tag("daemon")
@Needs(Privilege.HIDE_ROOT)
class BackupTest {
  private static final int MIB = 1 << 20;
  private static final int PAGE = 4 << 10;
  private static final int CLUSTER = 64 << 10;

  @SuppressWarnings("NullAway.Init")
  private static Libvirt libvirt;

  @SuppressWarnings("NullAway.Init")
  private static ResidentCli resident;

  /** First in the resident JVM's PATH, for scripts that mock other programs. */
  @TempDir static Path programs;

  @TempDir Path work;
  private Cli cli;

  @BeforeAll
  static void startLibvirt() throws IOException {
    libvirt = Libvirt.start();
    resident = new ResidentCli(environment(programs));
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
  void removePrograms() throws IOException {
    Files.deleteIfExists(programs.resolve("virsh"));
    Files.deleteIfExists(programs.resolve("stat"));
  }

  @Test
  void dirtyBitmapsTrackChangesAcrossSnapshotsAndResizes() throws IOException {
    Path system = disk("system.qcow2");
    Path data = disk("data.raw");
    libvirt.define("web 1", system, data);
    libvirt.virsh("start", "--paused", "web 1");
    libvirt.write("web 1", 0, 1, 0, 2 * MIB);
    JsonNode first = backUp("web 1");
    assertThat(first.path("image").asString()).isEqualTo("web-1");
    assertThat(whyInFull(first, 0)).contains("first backup");

    // Part of the change reaches the disk through a snapshot that is committed.
    libvirt.write("web 1", 1, 2, MIB, PAGE);
    String overlay = "vdb,file=" + work.resolve("overlay.qcow2");
    libvirt.virsh(
        "snapshot-create-as",
        "web 1",
        "--disk-only",
        "--no-metadata",
        "--diskspec",
        "vda,snapshot=no",
        "--diskspec",
        overlay);
    libvirt.write("web 1", 1, 3, 2 * MIB, CLUSTER);
    libvirt.virsh("blockcommit", "web 1", "vdb", "--active", "--pivot");
    libvirt.write("web 1", 0, 4, 5 * MIB, PAGE);
    JsonNode second = backUp("web 1", "--keep-last", "1");
    assertThat(readBytes(second, 0)).isEqualTo(PAGE);
    assertThat(readBytes(second, 1)).isEqualTo(PAGE + CLUSTER);
    assertThat(second.path("removed").toString()).isEqualTo("[1]");
    assertVersionMatches("web-1@2", system, data);

    libvirt.virsh("blockresize", "web 1", "vda", "32MiB");
    libvirt.write("web 1", 0, 5, 20 * MIB, MIB);
    JsonNode third = backUp("web 1");
    assertThat(whyInFull(third, 0)).contains("resized");
    assertThat(readBytes(third, 1)).isZero();
    assertVersionMatches("web-1@3", system, data);

    libvirt.virsh("blockresize", "web 1", "vda", "16MiB");
    libvirt.virsh("blockresize", "web 1", "vda", "32MiB");
    libvirt.virsh("blockresize", "web 1", "vdb", "2080KiB");
    libvirt.virsh("blockresize", "web 1", "vdb", "16MiB");
    JsonNode fourth = backUp("web 1");
    assertThat(whyInFull(fourth, 0)).contains("resized");
    assertThat(whyInFull(fourth, 1)).contains("resized");
    assertVersionMatches("web-1@4", system, data);
    assertThat(bitmapsInMemory("web 1")).isEqualTo(2);
    assertThat(checkpoints("web 1")).isEmpty();
    assertNothingLeft("web 1");
  }

  /** The swap file is preallocated, so its extents are unwritten. Its path is an unusual one. */
  @Test
  void droppedSwapNeverStandsInForData() throws IOException {
    Tool.script(
        work,
        """
        head -c 8M /dev/urandom > swap.raw; mkswap -q swap.raw
        truncate -s 4M area; mkswap -q area
        mkdir -p tree/srv; head -c 4096 area > tree/srv/extra; chmod 600 tree/srv/extra
        mke2fs -q -t ext4 -b 4096 -N 32 -O ^has_journal -d tree root.raw 16M
        printf 'fallocate srv/extra 1 1023\\nsif srv/extra size 4194304\\n' | debugfs -w -f - root.raw
        debugfs -R 'bmap srv/extra 500' root.raw | cut -d ' ' -f 1 > block
        cp root.raw root.clean; head -c 4096 swap.raw > swap.clean; truncate -s 8M swap.clean
        cp root.raw deleted; debugfs -w -R 'rm srv/extra' deleted
        cp swap.clean asleep; printf 'S1SUSPEND\\0' | dd of=asleep bs=1 seek=4086 conv=notrunc
        """);
    Path root = work.resolve("root.raw");
    Path swap = work.resolve("swap.raw");
    Path[] clean = {work.resolve("root.clean"), work.resolve("swap.clean")};
    long inFile = PAGE * Long.parseLong(Files.readString(work.resolve("block")).strip());
    libvirt.define("swapper", root, swap);
    libvirt.virsh("start", "--paused", "swapper");
    libvirt.write("swapper", 0, 1, inFile, 2 * MIB);
    JsonNode first = backUp("swapper", "--drop", "swap,pagefile");
    assertThat(first.at("/disks/0/droppedBytes").asLong()).isEqualTo(4 * MIB - PAGE);
    assertVersionMatches("swapper", clean);

    libvirt.write("swapper", 0, 2, inFile, 2 * MIB);
    libvirt.write("swapper", 1, 2, MIB, 4 * MIB);
    JsonNode swapped = backUpChanges("swapper", "--drop", "swap");
    assertThat(readBytes(swapped, 0) + readBytes(swapped, 1)).isLessThan(2 * MIB);
    assertVersionMatches("swapper", clean);

    assertThat(swapped.path("warnings").toString()).doesNotContain("dropped");
    assertThat(backUpChanges("swapper", "--drop", "pagefile").path("warnings").toString())
        .contains("nothing was dropped: no pagefile was found");
    backUpChanges("swapper", "--drop", "swap");

    backUpChanges("swapper");
    assertVersionMatches("swapper", root, swap);
    backUpChanges("swapper", "--drop", "swap");
    assertVersionMatches("swapper", clean);

    libvirt.copyStart("swapper", 1, work.resolve("asleep"), PAGE);
    assertThat(backUpChanges("swapper", "--drop", "swap").path("warnings").toString())
        .contains("hibernated");
    assertVersionMatches("swapper", root, swap);
    libvirt.copyStart("swapper", 1, clean[1], PAGE);
    backUpChanges("swapper", "--drop", "swap");
    assertVersionMatches("swapper", clean);

    // The file is deleted, and one of its blocks is reused.
    libvirt.copyStart("swapper", 0, work.resolve("deleted"), MIB);
    libvirt.write("swapper", 0, 3, inFile, PAGE);
    backUpChanges("swapper", "--drop", "swap");
    assertVersionMatches("swapper", root, clean[1]);
  }

  private JsonNode backUpChanges(String... words) {
    JsonNode backup = backUp(words);
    assertThat(backup.path("disks")).allMatch(disk -> disk.path("whyInFull").isNull());
    return backup;
  }

  @Test
  void anEncryptedDiskStaysEncryptedInItsScratchFileAndWhenRestored() throws IOException {
    Path plain = disk("plain.qcow2");
    Path secure = work.resolve("secure.qcow2");
    Path key = Files.writeString(work.resolve("key"), "example");
    String secret = UUID.randomUUID().toString();
    Path document = work.resolve("document.xml");
    Files.writeString(document, "<secret ephemeral='yes'><uuid>" + secret + "</uuid></secret>");
    libvirt.virsh("secret-define", document);
    libvirt.virsh("secret-set-value", secret, "--file", key, "--plain");
    // qemu-img's PBKDF benchmark fails now and then on kernels with coarse CPU accounting.
    Tool.run(
        "sh",
        "-c",
        "for i in $(seq 20); do qemu-img create -q --object secret,id=s,file=$1 -f qcow2 -o"
            + " encrypt.format=luks,encrypt.key-secret=s,encrypt.iter-time=1 $2 16M && exit; done",
        "sh",
        key,
        secure);
    libvirt.define("vault", plain, secure);
    String encryption =
        "<encryption format='luks'><secret type='passphrase' uuid='%s'/></encryption>"
            .formatted(secret);
    String target = "<target dev='vdb'";
    Files.writeString(
        document, libvirt.virsh("dumpxml", "vault").replace(target, encryption + target));
    libvirt.virsh("define", document);
    libvirt.virsh("start", "--paused", "vault");
    libvirt.write("vault", 1, 1, 0, MIB);
    writeScript(
        programs.resolve("virsh"),
        """
        PATH=${PATH#*:}
        case $* in
        *backup-begin*) virsh "$@" && virsh "$1" "$2" "$3" backup-dumpxml vault >job.xml ;;
        *) exec virsh "$@" ;;
        esac
        """);

    Cli.Outcome refused = resident.run(cli, "backup", "vault");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("vdb is encrypted", "accept.decrypted");
    assertThat(cli.json("list")).isEmpty();
    cli.good("config", "accept.decrypted", "on");
    assertThat(backUp("vault").path("warnings").toString()).doesNotContain("scratch");
    assertThat(work.resolve("job.xml"))
        .content()
        .containsSubsequence("vdb.scratch", "<encryption format='luks'");
    assertThat(libvirt.virsh("secret-list").lines()).hasSize(1);
    assertNothingLeft("vault");

    Path copies = work.resolve("copies");
    assertThat(resident.run(cli, "restore", "vault").err()).contains("--copy DIR", "--decrypted");
    assertThat(resident.run(cli, "restore", "vault", "--move-to", copies).status()).isZero();
    assertThat(libvirt.virsh("dumpxml", "vault-restored")).contains(secret);
    libvirt.virsh("destroy", "vault-restored");
    String image = "driver=qcow2,encrypt.key-secret=s,file.filename=";
    Tool.run(
        "qemu-img",
        "compare",
        "-U",
        "--object",
        "secret,id=s,file=" + key,
        "--image-opts",
        image + secure,
        image + copies.resolve("vault-restored-vdb.qcow2"));
    assertThat(copies.toFile().list()).hasSize(2);
    assertThat(libvirt.virsh("secret-list").lines()).hasSize(1);

    libvirt.virsh("secret-undefine", secret);
    Cli.Outcome lacking = resident.run(cli, "restore", "vault", "--copy", copies);
    assertThat(lacking.err()).contains("nothing was restored", secret, "--decrypted");
    resident.run(cli, "restore", "vault", "--copy", copies, "--decrypted", "--no-start");
    assertThat(libvirt.virsh("dumpxml", "vault-restored-2"))
        .contains("targets=\"vdb\"")
        .doesNotContain("<encryption");
    libvirt.virsh("undefine", "vault-restored");
    libvirt.virsh("undefine", "vault-restored-2");
  }

  @Test
  void aStoppedVmIsLeftUntouchedAndOnlyReadIfItsFilesChanged() throws IOException {
    Path template = disk("template.qcow2");
    Path system = work.resolve("system.qcow2");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", template, system);
    Path data = disk("data.raw");
    Tool.run("qemu-io", "-f", "raw", "-c", "write -P 1 0 1M", data);
    libvirt.define("off", system, data);
    libvirt.virsh("autostart", "off");
    String before = metadata(template, system, data);
    assertThat(backUp("off").path("consistency").asString()).isEqualTo("off");
    assertThat(metadata(template, system, data)).isEqualTo(before);
    assertThat(cli.good("cat", "off:attachments:/backup.xml"))
        .asString()
        .contains("autostart=\"yes\"");
    libvirt.virsh("autostart", "--disable", "off");

    Tool.run("qemu-io", "-c", "write -P 2 0 64k", template);
    JsonNode second = backUp("off");
    assertThat(whyInFull(second, 0)).contains("files have changed");
    assertThat(readBytes(second, 1)).isZero();
    assertVersionMatches("off@2", system, data);

    // A writer that ignores QEMU's locks, as one on another host does.
    writeScript(
        programs.resolve("virsh"),
        """
        case $* in *backup-begin*) echo new | dd of=data.raw conv=notrunc status=none ;; esac
        exec /usr/bin/virsh "$@"
        """);
    Cli.Outcome torn = resident.run(cli, "backup", "off");
    assertThat(torn.status()).isEqualTo(1);
    assertThat(torn.err()).contains("vdb was modified");
    assertThat(cli.json("versions", "off")).hasSize(2);
    assertNothingLeft("off");
  }

  @Test
  void checkpointSurvivesRestartAndIsReusedWithoutOption() throws IOException {
    Path system = disk("system.qcow2");
    libvirt.define("db", system);
    backUp("db", "--checkpoint");
    libvirt.virsh("start", "--paused", "db");
    libvirt.virsh("checkpoint-create-as", "db", "other");
    libvirt.write("db", 0, 1, 0, CLUSTER);
    assertThat(readBytes(backUp("db", "--checkpoint"), 0)).isEqualTo(CLUSTER);
    assertThat(checkpoints("db")).hasSize(2).contains("other");

    libvirt.write("db", 0, 2, MIB, CLUSTER);
    assertThat(readBytes(backUp("db"), 0)).isEqualTo(CLUSTER);
    assertThat(checkpoints("db")).containsExactly("other");

    libvirt.write("db", 0, 3, 2 * MIB, PAGE);
    assertThat(readBytes(backUp("db", "--checkpoint"), 0)).isEqualTo(PAGE);
    libvirt.write("db", 0, 4, 3 * MIB, CLUSTER);
    libvirt.virsh("destroy", "db");
    String before = metadata(system);
    assertThat(readBytes(backUp("db"), 0)).isEqualTo(CLUSTER);
    assertThat(metadata(system)).isEqualTo(before);
    assertVersionMatches("db@5", system);

    assertThat(whyInFull(backUp("db", "--no-checkpoint"), 0)).contains("turned off");
    assertThat(checkpoints("db")).containsExactly("other");
    assertThat(Tool.run("qemu-img", "info", system).text()).doesNotContain("name: intarsia-");
  }

  @Test
  void ignoresCheckpointInvalidatedByCrash() throws IOException {
    Path system = disk("system.qcow2");
    libvirt.define("crash", system);
    backUp("crash", "--checkpoint");
    libvirt.virsh("start", "--paused", "crash");
    libvirt.write("crash", 0, 1, 0, MIB);
    libvirt.kill("crash");
    libvirt.virsh("start", "--paused", "crash");
    assertThat(whyInFull(backUp("crash", "--checkpoint"), 0)).contains("checkpoint is unusable");
    assertVersionMatches("crash@2", system);
    assertThat(checkpoints("crash")).hasSize(1);
  }

  @Test
  void backsUpIncrementallyToCluster() throws IOException {
    try (TestCluster cluster = new TestCluster()) {
      cli = Cli.create(cluster.host(cluster.create(), work.resolve("host")));
      Path system = disk("system.qcow2");
      libvirt.define("dns", system);
      libvirt.virsh("start", "--paused", "dns");
      libvirt.write("dns", 0, 1, 0, MIB);
      backUp("dns");
      libvirt.write("dns", 0, 2, CLUSTER, CLUSTER);
      assertThat(readBytes(backUp("dns"), 0)).isEqualTo(CLUSTER);
      assertVersionMatches("dns@2", system);
    }
  }

  @Test
  void aKilledBackupLeavesNothingBehind() throws Exception {
    Path system = disk("system.qcow2");
    libvirt.define("mail", system);
    libvirt.virsh("start", "--paused", "mail");
    backUp("mail");
    libvirt.write("mail", 0, 1, MIB, CLUSTER);

    List<String> hanging =
        withVirsh(
            """
            /usr/bin/virsh "$@" || exit
            case $* in *backup-begin*) touch begun; tail --pid=$PPID -f /dev/null ;; esac
            """);
    Cli.Running killed = cli.start(hanging, "backup", "mail", "--checkpoint");
    while (Files.notExists(work.resolve("begun"))) {
      assertThat(killed.process().isAlive()).isTrue();
      Thread.sleep(20);
    }
    killed.process().destroyForcibly().waitFor();
    libvirt.killAndRestart();
    for (int i = 0; i < 1000 && !checkpoints("mail").isEmpty(); i++) {
      Thread.sleep(100);
    }
    assertThat(checkpoints("mail")).isEmpty();
    assertNothingLeft("mail");

    assertThat(readBytes(backUp("mail"), 0)).isEqualTo(CLUSTER);
    assertVersionMatches("mail@2", system);
  }

  @Test
  void aCancelledBackupCleansUpBeforeItExits() throws Exception {
    Path system = disk("system.qcow2");
    libvirt.define("shop", system);
    libvirt.virsh("start", "--paused", "shop");
    backUp("shop");
    libvirt.write("shop", 0, 1, MIB, CLUSTER);

    // The signal arrives while the guest is frozen and a slow libvirt is starting the job.
    List<String> cancelling =
        withVirsh(
            """
            case $* in
            *domfsfreeze* | *--state-paused*) ;;
            *backup-begin*) kill $PPID; sleep 1; /usr/bin/virsh "$@" && echo begun >>calls ;;
            *domfsthaw*) sleep 1; echo thawed >>calls ;;
            *checkpoint-delete*) sleep 1; exec /usr/bin/virsh "$@" ;;
            *" dumpxml "*) /usr/bin/virsh "$@" |
              sed "s|<devices>|&<channel><target name='org.qemu.guest_agent.0' state='connected'/></channel>|" ;;
            *) exec /usr/bin/virsh "$@" ;;
            esac
            """);
    Cli.Outcome cancelled = Cli.end(cli.start(cancelling, "backup", "shop", "--checkpoint"));
    assertThat(cancelled.status()).as(cancelled.err()).isEqualTo(143);
    assertThat(Files.readAllLines(work.resolve("calls"))).containsExactly("begun", "thawed");
    assertThat(checkpoints("shop")).isEmpty();
    assertNothingLeft("shop");

    backUp("shop", "-m", "second try");
    assertVersionMatches("shop@2", system);
    assertThat(cli.good("--json", "versions", "shop"))
        .asString()
        .containsPattern("backup of the VM shop, [^\"]+: second try");
  }

  /** Some QEMU builds abort when an NBD client of a disk with an I/O thread disconnects. */
  @Test
  void aVmWithAnIoThreadSurvivesAKilledBackup() throws Exception {
    Path system = disk("system.raw");
    Path data = disk("data.raw");
    libvirt.define("fast", system, data);
    String xml =
        libvirt
            .virsh("dumpxml", "fast")
            .replace("<os>", "<iothreads>1</iothreads><os>")
            .replace("<driver ", "<driver iothread='1' ");
    libvirt.virsh("define", Files.writeString(work.resolve("fast.xml"), xml));
    // A virtio disk moves to its I/O thread when the firmware first reads it.
    libvirt.virsh("start", "fast");
    while (libvirt.virsh("domstats", "--block", "fast").contains("block.0.rd.reqs=0")) {
      Thread.sleep(100);
    }
    backUp("fast");

    // The first disk is connected when the bitmap of the second is exported.
    List<String> dying =
        withVirsh(
            """
            case $* in *block-export-add*changes-vdb*) kill -KILL $PPID; exit ;; esac
            exec /usr/bin/virsh "$@"
            """);
    // systemd would kill the process that keeps the connection, unless it has a scope of its own.
    writeScript(
        work.resolve("bin/systemd-run"),
        """
        while [ "${1#--}" != "$1" ]; do shift; done
        echo "$INTARSIA_SCOPE_COMMAND" >>scopes
        exec "$@"
        """);
    List<String> service = Stream.concat(dying.stream(), Stream.of("INVOCATION_ID=1")).toList();
    assertThat(Cli.end(cli.start(service, "backup", "fast")).status()).isEqualTo(137);

    libvirt.write("fast", 0, 1, MIB, PAGE);
    assertThat(readBytes(backUp("fast"), 0)).isEqualTo(PAGE);
    assertThat(libvirt.virsh("domstate", "fast")).isEqualTo("running");
    assertThat(work.resolve("scopes")).content().contains("intarsia-socket");
    libvirt.virsh("destroy", "fast");
  }

  @Test
  void aKilledVirshIsNotARefusalToWorkAround() throws IOException {
    libvirt.define("whole", disk("system.raw"));
    backUp("whole");
    writeScript(
        programs.resolve("virsh"),
        """
        case $* in *" define "*) mkdir once 2>&- && kill $$ ;; esac
        exec /usr/bin/virsh "$@"
        """);
    Cli.Outcome outcome = resident.run(cli, "restore", "whole", "--no-start", "--copy", work);
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("'define' was terminated by a signal");
    assertThat(libvirt.virsh("list", "--all")).doesNotContain("whole-restored");
  }

  @Test
  void aWarningFromVirshIsNotAFailure() throws IOException {
    Path disk = disk("system.raw");
    libvirt.define("noisy", disk);
    writeScript(
        programs.resolve("virsh"),
        """
        echo 'warning: error: cannot read the history file' >&2
        exec /usr/bin/virsh "$@"
        """);
    backUp("noisy");
    libvirt.virsh("start", "--paused", "noisy");
    backUp("noisy");
    libvirt.write("noisy", 0, 1, MIB, PAGE);

    assertThat(readBytes(backUp("noisy"), 0)).isEqualTo(PAGE);
    libvirt.virsh("destroy", "noisy");
  }

  @Test
  void theGuestIsThawedAndALapsedFreezeIsReported() throws IOException {
    libvirt.define("win", disk("system.raw"));
    libvirt.virsh("start", "--paused", "win");
    // An agent like that of Windows, which ends a freeze by itself, from the second thaw on.
    writeScript(
        programs.resolve("virsh"),
        """
        case $* in
        *domfsfreeze*) echo freeze >>calls ;;
        *backup-begin*) echo begin >>calls; exec /usr/bin/virsh "$@" ;;
        *domfsthaw*) echo thaw >>calls; mkdir once 2>&- || { echo 'error: too late' >&2; exit 1; } ;;
        *domtime* | *--state-paused*) ;;
        *" dumpxml "*) /usr/bin/virsh "$@" |
          sed "s|<devices>|&<channel><target name='org.qemu.guest_agent.0' state='connected'/></channel>|" ;;
        *) exec /usr/bin/virsh "$@" ;;
        esac
        """);
    assertThat(backUp("win").path("consistency").asString()).isEqualTo("frozen");
    JsonNode lapsed = backUp("win");
    assertThat(lapsed.path("consistency").asString()).isEqualTo("crash");
    assertThat(lapsed.path("warnings").toString()).contains("too late");
    assertThat(cli.good("cat", "win:attachments:/backup.xml"))
        .asString()
        .contains("freeze=\"lapsed\"");
    backUp("win", "--no-freeze");
    assertThat(Files.readAllLines(work.resolve("calls")))
        .containsExactly("freeze", "begin", "thaw", "freeze", "begin", "thaw", "begin");
  }

  @Test
  void windowsIsNotFrozenWhileThatCouldBreakItsOwnBackups() throws IOException {
    Path config = Files.createDirectories(work.resolve("Windows/System32/config"));
    Files.write(config.resolve("SYSTEM"), WindowsProgramsTest.emptyHive());
    Path system = Fat.make(work.resolve("windows.raw"), "", 1, 1 << 20);
    editRegistry(
        system,
        """
        add Select
        add ControlSet001
        cd Select
        setval 1
        Current
        dword:1
        cd \\ControlSet001
        add Services
        cd Services
        add MSSQL$SHOP
        """);
    libvirt.define("sql", system);
    libvirt.virsh("start", "--paused", "sql");
    writeScript(
        programs.resolve("virsh"),
        """
        case $* in
        *guestinfo*) echo 'os.id : mswindows' ;;
        *domfsfreeze*) echo freeze >>calls ;;
        *domfsthaw* | *--state-paused*) ;;
        *" dumpxml "*) /usr/bin/virsh "$@" |
          sed "s|<devices>|&<channel><target name='org.qemu.guest_agent.0' state='connected'/></channel>|" ;;
        *) exec /usr/bin/virsh "$@" ;;
        esac
        """);
    assertThat(backUp("sql").path("warnings").toString()).contains("first backup");
    assertThat(backUp("sql").path("warnings").toString()).contains("SQL Server", "/v VssOption");

    libvirt.virsh("destroy", "sql");
    editRegistry(
        system,
        """
        cd ControlSet001\\Services
        add QEMU Guest Agent VSS Provider
        cd QEMU Guest Agent VSS Provider
        setval 1
        VssOption
        dword:5
        """);
    libvirt.virsh("start", "--paused", "sql");
    backUp("sql");
    assertThat(work.resolve("calls")).doesNotExist();
    assertThat(backUp("sql").path("consistency").asString()).isEqualTo("frozen");
  }

  private void editRegistry(Path disk, String commands) throws IOException {
    Files.writeString(work.resolve("script"), commands + "commit\n");
    Tool.script(work, "hivexsh -w Windows/System32/config/SYSTEM <script");
    Fat.mtools(disk, "mcopy", "-s", "-o", work.resolve("Windows"), "::/");
  }

  @Test
  void theJobIsAbortedBeforeTheScratchSpaceRunsOut() throws IOException {
    libvirt.define("full", disk("system.raw"));
    libvirt.virsh("start", "--paused", "full");
    // The guard sees no free space. The backup waits until the guard has ended the job.
    writeScript(programs.resolve("stat"), "echo '0 * 4096'");
    writeScript(
        programs.resolve("virsh"),
        """
        /usr/bin/virsh "$@" || exit
        case $* in *backup-begin*) while /usr/bin/virsh backup-dumpxml full; do sleep 0.1; done >/dev/null 2>&1 ;; esac
        """);
    Cli.Outcome outcome = resident.run(cli, "backup", "full");
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("scratch space");
    assertThat(cli.json("list")).isEmpty();
    assertNothingLeft("full");
  }

  /** The environment for a backup in its own process, with a script in place of {@code virsh}. */
  private List<String> withVirsh(String script) throws IOException {
    Path bin = Files.createDirectory(work.resolve("bin"));
    writeScript(bin.resolve("virsh"), script);
    return environment(bin);
  }

  private static List<String> environment(Path bin) {
    String path = "PATH=" + bin + ":" + System.getenv("PATH");
    return Stream.concat(libvirt.environment().stream(), Stream.of(path)).toList();
  }

  private void writeScript(Path file, String script) throws IOException {
    Files.writeString(file, "#!/bin/sh\ncd '" + work + "'\n" + script);
    Tool.run("chmod", "+x", file);
  }

  @Test
  void doctorTestsAVmOfItsOwnAndRemovesIt() throws IOException {
    Path scratch = Files.createDirectory(work.resolve("scratch"));
    String vms = libvirt.virsh("list", "--all");
    Cli.Outcome outcome =
        resident.run(cli, "--json", "doctor", "--test", "--timeout", 600, "--scratch", scratch);
    JsonNode checks = JsonMapper.shared().readTree(outcome.out()).path("checks");
    JsonNode test = checks.path(checks.size() - 1);
    assertThat(test.path("name").asString()).isEqualTo("test");
    assertThat(test.path("status").asString()).as(checks.toString()).isEqualTo("ok");
    assertThat(libvirt.virsh("list", "--all")).isEqualTo(vms);
    assertThat(scratch).isEmptyDirectory();
  }

  @Test
  void continuesAfterFailedVmAndAvoidsImageNameCollision() throws IOException {
    libvirt.define("all-broken", work.resolve("missing.qcow2"));
    libvirt.define("all-good", disk("good.qcow2"));
    cli.good("checkin", disk("template.raw"), "all-good");
    Stream<String> others =
        libvirt.virsh("list", "--all", "--name").lines().filter(vm -> !vm.startsWith("all-"));
    Stream<String> words = Stream.of("--json", "backup", "--all", "--keep-last", "1");
    Object[] command = Stream.concat(words, others.map(vm -> "--exclude=" + vm)).toArray();

    Cli.Outcome outcome = resident.run(cli, command);

    JsonNode vms = JsonMapper.shared().readTree(outcome.out());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(vms.at("/0/error").asString()).contains("missing.qcow2");
    assertThat(vms.at("/1/image").asString()).matches("all-good-[0-9a-f]{8}");
    assertThat(vms.at("/1/version").asInt()).isEqualTo(1);
    assertThat(cli.json("versions", "all-good")).hasSize(1);
  }

  @Test
  void runsHooksAndRemovesNothingOnInvalidSetting() throws IOException {
    String vm = "hook $(exit 1)";
    libvirt.define(vm, disk("hook.raw"));
    libvirt.virsh("start", "--paused", vm);
    Path log = work.resolve("log");
    String post = "--post-command=echo \"$INTARSIA_VM $INTARSIA_RESULT\" | tee -a " + log;
    assertThat(resident.run(cli, "backup", vm, "--pre-command=false", post).status()).isOne();
    assertThat(backUp(vm, "--pre-command=true", post).path("version").asInt()).isOne();
    assertThat(Files.readAllLines(log)).containsExactly(vm + " failed", vm + " ok");

    for (String mistake : List.of(vm + ":keep-lats=9", "hock:keep-last=9")) {
      Cli.Outcome outcome = resident.run(cli, "backup", vm, "--keep-last=1", "--set", mistake);
      assertThat(outcome.status()).isOne();
      assertThat(outcome.err()).contains(mistake);
    }
    JsonNode own = backUp(vm, "--keep-last=1", "--set", vm + ":keep-last=3,checkpoint=no");
    assertThat(own.path("removed").toString()).isEqualTo("[1]");
    assertThat(bitmapsInMemory(vm)).isZero();
  }

  @Test
  void accountsForDrivesThatLibvirtDoesNotKnow() throws IOException {
    libvirt.defineWith(
        "nvme",
        """
        <disk type='file'><source file='%s'/><target dev='vda'/></disk>
        <disk type='file' device='cdrom'><source file='%s'/><target dev='hdc'/></disk>
        """
            .formatted(disk("system.raw"), disk("cd.raw")));
    String arguments =
        "<q:commandline xmlns:q='http://libvirt.org/schemas/domain/qemu/1.0'><q:arg value='-drive'/><q:arg value='if=none,format=raw,id=data,file=%s'/></q:commandline></domain>"
            .formatted(disk("data.raw"));
    String definition = libvirt.virsh("dumpxml", "nvme").replace("</domain>", arguments);
    libvirt.virsh("define", Files.writeString(work.resolve("nvme.xml"), definition));
    libvirt.virsh("start", "--paused", "nvme");
    libvirt.virsh(
        "qemu-monitor-command",
        "nvme",
        "--hmp",
        "drive_add 0 if=none,format=raw,id=late,file=" + disk("late.raw"));

    Cli.Outcome outcome = resident.run(cli, "--json", "backup", "nvme", "--no-checkpoint");
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(5);
    assertThat(
            JsonMapper.shared()
                .readTree(outcome.out())
                .at("/0/gaps")
                .findValuesAsString("acceptance"))
        .containsExactly("--exclude nvme:data", "--exclude nvme:late");
    assertThat(resident.run(cli, "backups").status()).isEqualTo(5);
    assertThat(
            backUp("nvme", "--exclude=nvme:data", "--allow-incomplete=late")
                .path("version")
                .asInt())
        .isEqualTo(2);
    assertThat(resident.run(cli, "backups").status()).isZero();
    libvirt.virsh("destroy", "nvme");
    libvirt.virsh("undefine", "nvme");
  }

  private Path disk(String name) {
    Path file = work.resolve(name);
    Tool.run("qemu-img", "create", "-q", "-f", name.replaceAll(".*\\.", ""), file, "16M");
    return file;
  }

  private JsonNode backUp(String... words) {
    Object[] command = Stream.concat(Stream.of("--json", "backup"), Stream.of(words)).toArray();
    Cli.Outcome outcome = resident.run(cli, command);
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return JsonMapper.shared().readTree(outcome.out()).path(0);
  }

  private static String whyInFull(JsonNode backup, int disk) {
    return backup.at("/disks/" + disk + "/whyInFull").asString();
  }

  private static long readBytes(JsonNode backup, int disk) {
    return backup.at("/disks/" + disk + "/readBytes").asLong();
  }

  /** Any write, and any change of owner, mode or label, changes a file's ctime. */
  private static String metadata(Path... files) {
    return Tool.run(
            Stream.concat(Stream.of("stat", "-c", "%i %s %y %z"), Stream.of(files)).toArray())
        .text();
  }

  private static long bitmapsInMemory(String vm) {
    String nodes =
        libvirt.virsh("qemu-monitor-command", vm, "{\"execute\":\"query-named-block-nodes\"}");
    return Pattern.compile("\"name\":\"intarsia-").matcher(nodes).results().count();
  }

  private static List<String> checkpoints(String vm) {
    return libvirt.virsh("checkpoint-list", vm, "--name").lines().toList();
  }

  private void assertVersionMatches(String version, Path... disks) throws IOException {
    for (int i = 0; i < disks.length; i++) {
      Path back = work.resolve("back.raw");
      cli.good("checkout", version, back, "--disk", i);
      Tool.run("qemu-img", "compare", "-U", "-F", "raw", disks[i], back);
      Files.delete(back);
    }
  }

  /** No job, no transient domain and no scratch file. */
  private void assertNothingLeft(String vm) throws IOException {
    assertThat(libvirt.tryVirsh("backup-dumpxml", vm).text()).contains("no domain backup job");
    assertThat(libvirt.virsh("list", "--all", "--name")).doesNotContain("intarsia");
    try (Stream<Path> files = Files.list(work)) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".scratch"));
    }
  }
}
