package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Restored VMs in libvirt. {@code qemu-img} judges what their disks have. */
class RestoreTest {
  private static final int MIB = 1 << 20;

  @TempDir Path work;

  @Test
  void aVmRunsBesideItsOriginalAndInItsPlace() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path system = disk("system.qcow2", 1);
    Path data = disk("data.qcow2", 2);
    try (Libvirt libvirt = Libvirt.start()) {
      libvirt.define("web", system, data);
      libvirt.virsh("start", "--paused", "web");
      String uuid = libvirt.virsh("domuuid", "web");
      run(cli, libvirt, "backup", "web");

      JsonNode beside = run(cli, libvirt, "restore", "web");
      try {
        assertThat(libvirt.virsh("domstate", "web-restored")).isEqualTo("running");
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
      run(cli, libvirt, "restore", "web", "--copy", work.toString(), "--no-start");
      libvirt.virsh("start", "--paused", "web");
      assertThat(libvirt.virsh("domuuid", "web")).isEqualTo(uuid);
      assertThat(libvirt.virsh("domblklist", "web")).containsSubsequence("web-vda", "web-vdb");
      assertSame(work.resolve("web-vda.qcow2"), system);
      assertSame(work.resolve("web-vdb.qcow2"), data);
      libvirt.virsh("checkpoint-create-as", "web");
    }
  }

  /** One that begins with a mebibyte of one value. */
  private Path disk(String name, int value) {
    Path file = work.resolve(name);
    Tool.run("qemu-img", "create", "-q", "-f", "qcow2", file, "4M");
    Tool.run("qemu-io", "-c", "write -P " + value + " 0 " + MIB, file);
    return file;
  }

  private static void assertSame(Object disk, Path expected) {
    Tool.run("qemu-img", "compare", "-U", disk, expected);
  }

  private static JsonNode run(Cli cli, Libvirt libvirt, String... words) {
    Object[] command = Stream.concat(Stream.of("--json"), Stream.of(words)).toArray();
    Cli.Outcome outcome = Cli.end(cli.start(libvirt.environment(), command));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return JsonMapper.shared().readTree(outcome.out());
  }
}
