package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nightly job with its real worker processes, against libvirt. */
@Tag("daemon")
class NightlyWorkerTest {
  /** Gives each VM an agent, and kills the first worker while its guest is frozen. */
  private static final String VIRSH =
      """
      case $* in
      *domfsfreeze*) echo freeze >>calls ;;
      *domfsthaw*) echo thaw >>calls ;;
      *backup-begin*) echo $PPID >>workers; /usr/bin/virsh "$@" && { ! mkdir once 2>&- || kill -9 $PPID; } ;;
      *--state-paused*) ;;
      *" dumpxml "*) /usr/bin/virsh "$@" |
        sed "s|<devices>|&<channel><target name='org.qemu.guest_agent.0' state='connected'/></channel>|" ;;
      *) exec /usr/bin/virsh "$@" ;;
      esac
      """;

  @TempDir Path work;

  @Test
  void replacesKilledWorkerAndBacksUpRemainingVms() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Path virsh = Files.createDirectory(work.resolve("bin")).resolve("virsh");
    Files.writeString(virsh, "#!/bin/sh\ncd '" + work + "'\n" + VIRSH);
    Tool.run("chmod", "+x", virsh);
    try (Libvirt libvirt = Libvirt.start()) {
      start(libvirt, "a", "b", "c");
      Cli.Outcome night = runNightly(cli, libvirt);

      assertThat(night.status()).as(night.err()).isOne();
      assertThat(night.err()).containsSubsequence("a=failed", "signal 9", "b=ok", "c=ok");
      List<String> workers = Files.readAllLines(work.resolve("workers"));
      assertThat(workers.get(1)).isNotEqualTo(workers.get(0)).isEqualTo(workers.get(2));
      assertThat(Files.readAllLines(work.resolve("calls")))
          .containsExactlyInAnyOrder("freeze", "thaw", "freeze", "thaw", "freeze", "thaw");
      assertThat(libvirt.tryVirsh("backup-dumpxml", "a").text()).contains("no domain backup job");
    }
  }

  @Test
  void aFullListingIsReported() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    Tool.script(work, "truncate -s 8M a.raw; mkfs.vfat a.raw");
    try (Libvirt libvirt = Libvirt.start()) {
      libvirt.define("a", work.resolve("a.raw"));
      libvirt.virsh("start", "--paused", "a");
      Cli.Outcome first = Cli.end(cli.start(libvirt.environment(), "backup", "a", "--json"));
      assertThat(new String(first.out(), StandardCharsets.UTF_8))
          .containsSubsequence("fullListings", "p0", "vfat", "full-read");

      libvirt.write("a", 0, 1, 4 << 20, 4096);
      assertThat(new String(runNightly(cli, libvirt).out(), StandardCharsets.UTF_8))
          .containsSubsequence("only changes", "p0 (vfat) in full: its type");
    }
  }

  @Test
  void anUnreadableLastBackupIsReportedAsDamage() throws IOException {
    Cli cli = Cli.create(work.resolve("store"));
    try (Libvirt libvirt = Libvirt.start()) {
      start(libvirt, "a");
      assertThat(runNightly(cli, libvirt).status()).isZero();
      try (Stream<Path> files = Files.walk(cli.store().resolve("packs"))) {
        for (Path pack : files.filter(Files::isRegularFile).toList()) {
          Files.delete(pack);
        }
      }
      Cli.Outcome night = runNightly(cli, libvirt);

      assertThat(night.status()).as(night.err()).isEqualTo(3);
      assertThat(new String(night.out(), StandardCharsets.UTF_8))
          .containsSubsequence("a@2", "in full: a@1 is damaged");
    }
  }

  @Test
  void reportsProgressAndLeavesNoJobWhenCancelled() throws Exception {
    Cli cli = Cli.create(work.resolve("store"));
    Path settings =
        Files.writeString(
            work.resolve("nightly.toml"),
            "verify = false\nlimit-rate = '500KB'\npost-command = 'echo $INTARSIA_VM=$INTARSIA_RESULT'");
    Path disk = work.resolve("a.raw");
    Tool.run("truncate", "-s", "64M", disk);
    try (Libvirt libvirt = Libvirt.start()) {
      libvirt.define("a", disk);
      libvirt.virsh("start", "--paused", "a");
      libvirt.write("a", 0, 1, 0, 64 << 20);
      Cli.Running running =
          cli.start(libvirt.environment(), "nightly", "--config", settings, "--progress=json");
      while (!cli.json("backups", "--runs").toString().matches(".*\"message\":\"\\d+% \\(.*")) {
        assertThat(running.process().waitFor(1, TimeUnit.SECONDS))
            .as(Files.readString(running.err()))
            .isFalse();
      }
      running.process().destroy();
      assertThat(Cli.end(running).err())
          .containsSubsequence(
              "shares a disk with the VM a",
              "\"vm\":\"a\"",
              "\"totalBytes\":67108864",
              "a=failed",
              "\"type\":\"error\"",
              "\"summary\":true");
      assertThat(libvirt.tryVirsh("backup-dumpxml", "a").text()).contains("no domain backup job");

      Files.writeString(settings, "");
      Cli.Outcome retry =
          Cli.end(cli.start(libvirt.environment(), "nightly", "--config", settings, "-q", "a"));
      assertThat(retry.status()).as(retry.err()).isZero();
      assertThat(retry.out()).isEmpty();
      // The cancelled run has recorded nothing for the VM, so this is still the store's first use.
      assertThat(retry.err()).hasLineCount(1).contains("shares a disk with the VM a");
      cli.good("checkout", "a", work.resolve("back.raw"));
      Tool.run("cmp", disk, work.resolve("back.raw"));
    }
  }

  @Test
  @Tag("root")
  void theTestFailsIfADiskOrTheScratchDirectoryIsInaccessible() throws IOException {
    Kernel.required();
    Cli cli = Cli.create(work.resolve("store"));
    Path disk = work.resolve("a.raw");
    Path settings = Files.writeString(work.resolve("nightly.toml"), "scratch = '" + work + "'");
    Object[] test = {"nightly", "--test", "--config", settings};
    try (Libvirt libvirt = Libvirt.start()) {
      libvirt.define("a", disk);
      String label = "<seclabel type='static' model='dac'><label>+65534:+65534</label></seclabel>";
      String definition = libvirt.virsh("dumpxml", "a").replace("</domain>", label + "</domain>");
      libvirt.virsh("define", Files.writeString(work.resolve("a.xml"), definition));
      Tool.run("chmod", "700", work);
      Cli.Outcome failed = Cli.end(cli.start(libvirt.environment(), test));
      assertThat(new String(failed.out(), StandardCharsets.UTF_8))
          .containsSubsequence("failed   vm a", "a.raw", "failed   scratch", "cannot enter");

      Tool.run("truncate", "-s", "4M", disk);
      Tool.run("chmod", "711", work);
      Cli.Outcome passed = Cli.end(cli.start(libvirt.environment(), test));
      assertThat(passed.status()).as(new String(passed.out(), StandardCharsets.UTF_8)).isZero();
    }
  }

  private void start(Libvirt libvirt, String... vms) throws IOException {
    for (String vm : vms) {
      Path disk = work.resolve(vm + ".raw");
      Tool.run("truncate", "-s", "4M", disk);
      libvirt.define(vm, disk);
      libvirt.virsh("start", "--paused", vm);
      libvirt.write(vm, 0, 1, 0, 1 << 20);
    }
  }

  private Cli.Outcome runNightly(Cli cli, Libvirt libvirt) throws IOException {
    String toml = "verify = false\npost-command = 'echo $INTARSIA_VM=$INTARSIA_RESULT'\n";
    Path settings = Files.writeString(work.resolve("nightly.toml"), toml);
    List<String> wrapper = new ArrayList<>(libvirt.environment());
    wrapper.add("PATH=" + work.resolve("bin") + ":" + System.getenv("PATH"));
    return Cli.end(cli.start(wrapper, "nightly", "--config", settings));
  }
}
