package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.interop.Cli;
import io.intarsia.interop.GapChannels;
import io.intarsia.interop.Tool;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Restored VMs in libvirt. {@code qemu-img} checks their disks. */
@Tag("daemon")
@Needs(Privilege.HIDE_ROOT)
class RestoreTest {
  private static final int MIB = 1 << 20;

  @SuppressWarnings("NullAway.Init")
  private static Libvirt libvirt;

  @SuppressWarnings("NullAway.Init")
  private static ResidentCli resident;

  @TempDir Path work;

  @BeforeAll
  static void startLibvirt() throws IOException {
    libvirt = Libvirt.start();
    resident = new ResidentCli(libvirt.environment());
  }

  @AfterEach
  void removeVms() {
    libvirt.clear();
  }

  @AfterAll
  static void stopLibvirt() {
    resident.close();
    libvirt.close();
  }

  @Test
  void restoresVmAlongsideOrInPlaceOfOriginal() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path system = disk("system.qcow2", 1);
    Path data = disk("data.qcow2", 2);
    libvirt.define("web", system, data);
    libvirt.virsh("start", "--paused", "web");
    String uuid = libvirt.virsh("domuuid", "web");
    libvirt.virsh("autostart", "web");
    run(cli, "backup", "web");

    JsonNode beside = run(cli, "restore", "web");
    try {
      assertThat(libvirt.virsh("domstate", "web-restored")).isEqualTo("running");
      assertThat(libvirt.virsh("list", "--all", "--autostart", "--name")).isEqualTo("web");
      libvirt.virsh("suspend", "web-restored");
      assertThat(libvirt.virsh("domuuid", "web-restored")).isNotEqualTo(uuid);
      libvirt.write("web-restored", 1, 3, 0, MIB);
      String live =
          "nbd+unix:///live/web-restored-vd%s?socket=" + beside.at("/server/socket").asString();
      assertSame(live.replace("%s", "a"), system);
      assertSame(live.replace("%s", "b"), disk("written.qcow2", 3));
      assertSame(data, disk("unchanged.qcow2", 2));
    } finally {
      Tool.run("sh", "-c", beside.at("/server/stop").asString());
    }

    libvirt.virsh("destroy", "web");
    libvirt.virsh("undefine", "web", "--checkpoints-metadata");
    run(cli, "restore", "web", "--copy", work.toString(), "--no-start");
    libvirt.virsh("start", "--paused", "web");
    assertThat(libvirt.virsh("domuuid", "web")).isEqualTo(uuid);
    assertThat(libvirt.virsh("list", "--all", "--autostart", "--name")).isEqualTo("web");
    assertThat(libvirt.virsh("domblklist", "web")).containsSubsequence("web-vda", "web-vdb");
    assertSame(work.resolve("web-vda.qcow2"), system);
    assertSame(work.resolve("web-vdb.qcow2"), data);
    libvirt.virsh("checkpoint-create-as", "web");
  }

  @Test
  void aVmRunsFromAMirrorAndMovesOffIt() throws IOException {
    Cli store = Cli.create(work.resolve("store"));
    Path system = disk("system.qcow2", 1);
    libvirt.define("web", system);
    run(store, "backup", "web");
    libvirt.virsh("undefine", "web", "--checkpoints-metadata");
    run(store, "mirror", work + "/mirror");
    Cli mirror = Cli.at(Path.of(":local,case_sensitive=true:" + work + "/mirror"));

    JsonNode restored = run(mirror, "restore", "web");
    try {
      libvirt.virsh("suspend", "web");
      // The parameters of a remote may be credentials.
      assertThat(restored.at("/server/start").asString()).doesNotContain("case_sensitive");
      assertSame(
          "nbd+unix:///live/web-vda?socket=" + restored.at("/server/socket").asString(), system);

      run(mirror, "restore", "web", "--move-to", work.toString());
      assertSame(work.resolve("web-restored-vda.qcow2"), system);
      assertThat(run(mirror, "live")).hasSize(1);
    } finally {
      Tool.run("sh", "-c", restored.at("/server/stop").asString());
    }
  }

  @Test
  void aDefinitionFromAnotherHostIsAdapted() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path foreign =
        Files.writeString(
            work.resolve("foreign.xml"),
            """
            <domain type='qemu'><name>my web</name><memory unit='MiB'>32</memory>
            <os><type arch='x86_64' machine='pc-q35-rhel99.0.0'>hvm</type></os>
            <cpu mode='custom' check='full'><model fallback='forbid'>Future-v9</model></cpu>
            <devices><emulator>/nowhere/qemu-kvm</emulator>
            <interface type='user'><backend type='future'/></interface>
            <watchdog model='future'/><rng model='virtio'><backend model='builtin'/></rng>
            </devices></domain>
            """);
    Path system = disk("system.qcow2", 1);
    libvirt.define("my web", system);
    run(cli, "backup", "my web");
    libvirt.virsh("undefine", "my web", "--checkpoints-metadata");
    JsonNode restored = run(cli, "restore", "my web", "--copy=" + work, "--definition=" + foreign);
    libvirt.virsh("suspend", "my web");
    assertThat(restored.get("notes").toString())
        .contains(
            "pc-q35-rhel99.0.0",
            "Future-v9",
            "watchdog future",
            "interface user",
            "/nowhere/qemu-kvm");
    assertThat(libvirt.virsh("dumpxml", "--inactive", "my web"))
        .contains("pc-q35-", "host-model", "<rng");
    assertSame(work.resolve("my-web-vda.qcow2"), system);
  }

  @Test
  void restoresAKernelAndReportsWhatABackupOrRollbackSkips() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    byte[] bytes = new byte[3 * MIB];
    new Random(1).nextBytes(bytes);
    Path kernel = work.resolve("vmlinuz");
    libvirt.define("web", disk("system.qcow2", 1), disk("data.qcow2", 2));
    String definition =
        libvirt.virsh("dumpxml", "web").replace("</os>", "<kernel>" + kernel + "</kernel></os>");
    libvirt.virsh("define", Files.writeString(work.resolve("web.xml"), definition));
    try (GapChannels channels = new GapChannels(cli)) {
      for (Cli each : channels.commandLines()) {
        Cli.Outcome backup = resident.run(each, "--json", "backup", "web", "--exclude=web:vdb");
        GapChannels.assertOpen(backup, GapKind.BACKUP_FILE, "kernel", "--exclude web:kernel");
        assertThat(channels.library().backups().list().getFirst().gaps())
            .extracting(Gap::kind)
            .containsExactly(GapKind.BACKUP_FILE);
        assertThat(channels.alerts()).contains("--exclude web:kernel");

        run(each, "backup", "web", "--exclude=web:vdb", "--exclude", "web:kernel");
        assertThat(channels.alerts()).doesNotContain("kernel");
      }
      Files.write(kernel, bytes);
      run(channels.remote(), "backup", "web", "--exclude=web:vdb");

      Files.writeString(kernel, "newer");
      for (Cli each : channels.commandLines()) {
        Cli.Outcome rollback =
            resident.run(each, "--json", "restore", "web", "--replace", "--no-safety-backup");
        GapChannels.assertOpen(rollback, GapKind.ROLLBACK, "vdb", "--allow-incomplete=vdb");
        assertThat(
                JsonMapper.shared().readTree(rollback.out()).get("gaps").findValuesAsString("name"))
            .containsExactly("vdb", "kernel");
      }
    }
    Files.write(kernel, bytes);
    run(cli, "restore", "web", "--replace", "--no-safety-backup", "--allow-incomplete=vdb");

    libvirt.virsh("undefine", "web");
    Files.delete(kernel);
    run(cli, "restore", "web", "--copy=" + work, "--no-start");
    assertThat(libvirt.virsh("dumpxml", "web")).contains("<kernel>" + work + "/web-kernel<");
    assertThat(work.resolve("web-kernel")).hasBinaryContent(bytes);
  }

  @Test
  void anInterruptedRollbackBlocksTheVmUntilItIsCompleted() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path base = disk("base.qcow2", 1);
    Path system = work.resolve("system.qcow2");
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", base, system);
    libvirt.define("web", system);
    libvirt.virsh("autostart", "web");
    String definition = libvirt.virsh("dumpxml", "web");
    run(cli, "backup", "web", "--checkpoint");
    Tool.run("qemu-io", "-c", "write -P 2 4k 8k", "-c", "write -P 2 3M 4k", system);
    Path changed = work.resolve("changed.raw");
    Tool.run("qemu-img", "convert", system, changed);

    Path broken = Files.createDirectory(work.resolve("bin")).resolve("qemu-nbd");
    Files.writeString(
        broken,
        "#!/bin/sh\nPATH=${PATH#*:}\ncase $* in *' -r '*) exec qemu-nbd \"$@\"; esac; exit 1");
    Tool.run("chmod", "+x", broken);
    List<String> environment = new ArrayList<>(libvirt.environment());
    environment.add("PATH=" + broken.getParent() + ":" + System.getenv("PATH"));
    Cli.Outcome failed = Cli.end(cli.start(environment, "restore", "web", "--replace"));
    assertThat(failed.status()).isOne();
    assertThat(failed.err())
        .contains("intarsia restore web-before-restore@1 --replace --store " + work + "/store");
    assertThat(libvirt.tryVirsh("start", "web").text()).contains("unfinished-rollback");
    assertThat(libvirt.virsh("list", "--all", "--autostart", "--name")).isEmpty();

    // By UUID, the newer safety backup would match too.
    JsonNode done = run(cli, "restore", libvirt.virsh("domuuid", "web"), "--replace");
    assertThat(done.get("safetyBackup").asString()).isEqualTo("web-before-restore@1");
    assertThat(done.at("/disks/0/writtenBytes").asInt()).isEqualTo(12 << 10);
    assertSame(system, disk("original.qcow2", 1));
    assertSame(base, work.resolve("original.qcow2"));
    assertThat(libvirt.virsh("dumpxml", "web")).isEqualTo(definition);
    assertThat(libvirt.virsh("list", "--all", "--autostart", "--name")).isEqualTo("web");

    run(cli, "restore", "web-before-restore", "--move-to", work.toString());
    assertThat(libvirt.virsh("domblklist", "--inactive", "web-restored")).contains("vda.qcow2");
    assertSame(work.resolve("web-restored-vda.qcow2"), changed);
    assertThat(run(cli, "live")).isEmpty();
  }

  @Test
  void aCancelledRollbackChangesNothingOrSaysHowToFinish() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path system = disk("system.qcow2", 1);
    libvirt.define("web", system);
    libvirt.virsh("autostart", "web");
    String definition = libvirt.virsh("dumpxml", "web");
    run(cli, "backup", "web");
    Tool.run("qemu-io", "-c", "write -P 2 0 1M", system);

    assertThat(cancelRollback(cli, "virsh", "--disable")).contains("no disk was changed\n");
    assertThat(libvirt.virsh("dumpxml", "web")).isEqualTo(definition);
    assertThat(libvirt.virsh("list", "--all", "--autostart", "--name")).isEqualTo("web");
    assertSame(system, disk("changed.qcow2", 2));

    assertThat(cancelRollback(cli, "qemu-nbd", "--detect-zeroes"))
        .contains("finish the rollback with: ", "intarsia restore web@1 --replace --store " + work);
    assertThat(run(cli, "restore", "web@1", "--replace", "--dry-run").at("/plan/0").asString())
        .startsWith("Finish rolling web back");
    run(cli, "restore", "web@1", "--replace");
    assertSame(system, disk("original.qcow2", 1));
    assertThat(libvirt.virsh("dumpxml", "web")).isEqualTo(definition);
  }

  /** Sends SIGTERM when the rollback runs a program with an option. Returns its messages. */
  private String cancelRollback(Cli cli, String program, String option) throws IOException {
    Path wrapper = Files.createDirectory(work.resolve(program)).resolve(program);
    Files.writeString(
        wrapper,
        """
        #!/bin/sh
        case $* in *%s*) kill $PPID; sleep 2 ;; esac
        exec /usr/bin/%s "$@"
        """
            .formatted(option, program));
    Tool.run("chmod", "+x", wrapper);
    List<String> environment = new ArrayList<>(libvirt.environment());
    environment.add("PATH=" + wrapper.getParent() + ":" + System.getenv("PATH"));
    Cli.Outcome cancelled = Cli.end(cli.start(environment, "restore", "web", "--replace"));
    assertThat(cancelled.status()).as(cancelled.err()).isEqualTo(143);
    return cancelled.err();
  }

  /** A disk that starts with 1 MiB of one value. */
  private Path disk(String name, int value) {
    Path file = work.resolve(name);
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", file, "4M");
    Tool.run("qemu-io", "-c", "write -P " + value + " 0 " + MIB, file);
    return file;
  }

  private static void assertSame(Object disk, Path expected) {
    Tool.run("qemu-img", "compare", "-U", disk, expected);
  }

  private static JsonNode run(Cli cli, String... words) {
    Object[] command = Stream.concat(Stream.of("--json"), Stream.of(words)).toArray();
    Cli.Outcome outcome = resident.run(cli, command);
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return JsonMapper.shared().readTree(outcome.out());
  }
}
