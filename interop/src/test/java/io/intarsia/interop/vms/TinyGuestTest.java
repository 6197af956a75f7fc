package io.intarsia.interop.vms;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code run} and {@code edit --test-boot} as processes, with a boot sector as the guest. */
class TinyGuestTest {
  /** A boot sector that writes the string after it to the first serial port, then halts. */
  private static final String PRINT = "fa31c08ed8fcbe177cbaf803ac84c07403eeebf8f4ebfd";

  /**
   * A boot sector that writes to the next 4 KiB block of its disk at every fourth timer tick, and
   * halts at the first error.
   */
  private static final String WRITE =
      "31c08ed8fbf4f4f4f48306247c08be1c7cb80043b280cd1373eafaf410000100007c00000008000000000000";

  @TempDir Path directory;

  /** ext4 leaves its first KiB to a boot sector. */
  private Path disk(String output) throws IOException {
    Path root = Files.createDirectories(directory.resolve("root"));
    Path disk = Images.ext(directory.resolve(output.length() + ".raw"), "-t ext4", root, "8M");
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.write(HexFormat.of().parseHex(PRINT));
      file.write(("\r\n" + output).getBytes(US_ASCII));
      file.seek(510);
      file.writeShort(0x55aa);
    }
    return disk;
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + Duration.ofMinutes(5).toNanos();
    while (!condition.call()) {
      assertThat(deadline - System.nanoTime()).as(what).isPositive();
      Thread.sleep(50);
    }
  }

  @Test
  @Tag("kill")
  void aKilledRunLeavesNoProcessSocketOrClone() throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk("tiny login: "), "tiny");
    Cli.Running run = cli.start("run", "tiny", "--rm", "--console");
    Path workingDirectory;
    Path scratch;
    try {
      await(
          "the console appears",
          () -> !run.process().isAlive() || Files.readString(run.out()).contains("tiny login: "));
      assertThat(run.err()).content().contains("serial console");
      ProcessHandle qemu =
          run.process()
              .descendants()
              .filter(each -> each.info().command().orElse("").contains("qemu-system"))
              .findAny()
              .orElseThrow();
      workingDirectory = Path.of("/proc/" + qemu.pid() + "/cwd");
      scratch = workingDirectory.toRealPath();
      assertThat(scratch.resolve("disks.sock")).exists();
    } finally {
      run.process().toHandle().destroyForcibly();
    }
    Cli.end(run);
    await("QEMU ends", () -> !Files.exists(workingDirectory));
    await("the sockets are deleted", () -> !Files.exists(scratch));
    cli.good("test-boot", "tiny", "--output", directory.resolve("evidence"));
    assertThat(cli.json("live")).isEmpty();
  }

  @Test
  @Tag("daemon")
  void failsOnUnreadScriptOrForcedPowerOff() throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk("tiny login: "), "tiny");

    Cli.Outcome piped = Cli.end(cli.start("run", "tiny", "--rm"));
    assertThat(piped.status()).as(piped.err()).isEqualTo(1);
    assertThat(piped.err()).contains("cannot log in to tiny@1");

    Cli.Outcome cut = Cli.end(cli.start("run", "tiny", "--console", "--timeout", "1"));
    assertThat(cut.status()).as(cut.err()).isEqualTo(1);
    assertThat(cut.err()).contains("did not shut down cleanly within 1 s");
    assertThat(cli.json("live")).hasSize(1);
  }

  /** A disk that appears to allow a login. */
  private Path diskWithSshd() throws IOException {
    for (String name : List.of("usr/sbin/sshd", "usr/lib/tmpfiles.d/provision.conf")) {
      Path file = directory.resolve("root").resolve(name);
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }
    return disk("");
  }

  /** Returns the prefix for a command whose ssh is a script. */
  private List<String> mockSsh(String script) throws IOException {
    Path ssh = Files.writeString(directory.resolve("ssh"), "#!/bin/sh\n" + script + "\n");
    assertThat(ssh.toFile().setExecutable(true)).isTrue();
    return List.of(
        "env",
        "PATH=" + directory + ":" + System.getenv("PATH"),
        "XDG_STATE_HOME=" + directory.resolve("user state"));
  }

  @Test
  @Tag("kill")
  void aDetachedVmRunsUntilItIsStoppedOrKilled() throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", diskWithSshd(), "tiny");
    cli.good("clone", "tiny", "dev");
    List<String> path =
        mockSsh(
            """
            case $* in
            *where) pwd; exit 7 ;;
            *flood) head -c 2000000 /dev/zero; exit 0 ;;
            *sync) mkdir "$0.synced" ;;
            *poweroff) touch "$0.stopping" ;;
            esac\
            """);
    try {
      Cli.Outcome started = Cli.end(cli.start(path, "run", "live/dev", "--detach"));
      assertThat(started.status()).as(started.err()).isZero();
      assertThat(cli.json("live").get(0).get("running").asBoolean()).isTrue();
      assertThat(Cli.end(cli.start(path, "exec", "dev", "--", "where")).status()).isEqualTo(7);

      // The mock's sync succeeds only once.
      assertThat(Cli.end(cli.start(path, "commit", "dev")).err()).doesNotContain("'sync'");
      assertThat(Cli.end(cli.start(path, "commit", "dev")).err()).contains("could not run 'sync'");

      for (List<String> limit :
          List.of(
              List.of("prlimit", "--fsize=1000000"),
              List.of("sh", "-c", "exec \"$@\" >/dev/full", "sh"))) {
        List<String> limited = new ArrayList<>(path);
        limited.addAll(limit);
        Cli.Outcome truncated = Cli.end(cli.start(limited, "exec", "dev", "--", "flood"));
        assertThat(truncated.status()).as("%s", limit).isEqualTo(1);
        assertThat(truncated.err()).contains("could not write all of the command's output");
      }

      Cli.Running shutdown = cli.start("stop", "dev");
      await("the shutdown begins", () -> Files.exists(directory.resolve("ssh.stopping")));
      Cli.Running late = cli.start(path, "exec", "dev", "--", "where");
      await("exec says why it waits", () -> Files.readString(late.err()).contains("waiting"));
      cli.good("stop", "dev", "--force");
      assertThat(Cli.end(late).status()).isEqualTo(1);
      Cli.Outcome overtaken = Cli.end(shutdown);
      assertThat(overtaken.status()).as(overtaken.err()).isEqualTo(1);
      assertThat(overtaken.err()).contains("powered off");
      assertThat(cli.json("live").get(0).get("running").asBoolean()).isFalse();

      assertThat(Cli.end(cli.start(path, "run", "live/dev", "--detach")).status()).isZero();
      byte[] where = Cli.end(cli.start(path, "exec", "dev", "--", "where")).out();
      Path keys = Path.of(new String(where, US_ASCII).strip());
      // systemd-tmpfiles skips a directory that it cannot lock.
      assertThat(Tool.upTo(1, "flock", "-n", keys, "echo", "locked").text()).isEmpty();
      Path hidden = Files.move(keys, Path.of(keys + ".hidden"));
      assertThat(Cli.end(cli.start(path, "commit", "dev")).err()).contains("could not run 'sync'");
      Files.move(hidden, keys);

      String usedBy = cli.json("live").get(0).get("usedBy").asString();
      ProcessHandle owner =
          ProcessHandle.of(Long.parseLong(usedBy.split(" ", -1)[1])).orElseThrow();
      // Without the process that would delete them at once, the keys wait for the next command.
      owner
          .children()
          .filter(each -> each.info().command().orElse("").endsWith("xargs"))
          .forEach(ProcessHandle::destroyForcibly);
      owner.destroyForcibly();
      assertThat(keys.resolve("client-key")).exists();
      await("the keys are deleted", () -> cli.json("list").size() == 1 && !Files.exists(keys));
    } finally {
      Cli.end(cli.start("stop", "dev", "--force"));
    }
  }

  /** The guest never powers off, so the VM must still be waiting for that after the signals. */
  @Test
  @Tag("kill")
  void aHostShutdownShutsTheGuestDownAndStartRestoresItsOptions() throws Exception {
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", diskWithSshd(), "tiny");
    cli.good("clone", "tiny", "dev");
    Path shared = Files.createDirectory(directory.toRealPath().resolve("a b%0A"));
    List<String> path = mockSsh("case $* in *poweroff) touch \"$0.stopping\"; esac");
    assertThat(Cli.end(cli.start(path, "start", "dev", "--dry-run")).err())
        .contains("no saved options");
    try {
      Cli.Outcome started =
          Cli.end(
              cli.start(
                  path,
                  "run",
                  "live/dev",
                  "-d",
                  "--no-network",
                  "--memory",
                  "64MiB",
                  "--mount",
                  shared + ":/src:rw"));
      assertThat(started.status()).as(started.err()).isZero();
      assertThat(Cli.end(cli.start("discard", "dev")).err()).contains("intarsia stop dev");
      JsonNode live = cli.json("live").get(0);
      assertThat(live.get("state").asString()).isEqualTo("running");
      assertThat(live.get("mounts").get(0).asString()).isEqualTo(shared + ":/src:rw");

      long pid = Long.parseLong(live.get("usedBy").asString().split(" ", -1)[1]);
      ProcessHandle owner = ProcessHandle.of(pid).orElseThrow();
      owner.descendants().forEach(ProcessHandle::destroy);
      owner.destroy();
      await(
          "the shutdown begins",
          () -> !owner.isAlive() || Files.exists(directory.resolve("ssh.stopping")));
      assertThat(cli.json("live").get(0).get("state").asString()).isEqualTo("stopping");
      cli.good("stop", "dev", "--force");
    } finally {
      Cli.end(cli.start("stop", "dev", "--force"));
    }
    assertThat(Cli.end(cli.start(path, "shell", "dev", "--console-log")).out())
        .asString(US_ASCII)
        .contains("Booting from Hard Disk", "powered off");
    assertThat(Cli.end(cli.start(path, "start", "dev", "--dry-run")).out())
        .asString(US_ASCII)
        .contains("restrict=on", "-m 64M", "readonly=off");
    assertThat(Cli.end(cli.start(path, "run", "live/dev", "--dry-run")).out())
        .asString(US_ASCII)
        .contains("-m 2048M")
        .doesNotContain("restrict=on");

    Files.delete(shared);
    Files.createSymbolicLink(shared, directory);
    Cli.Outcome refused = Cli.end(cli.start(path, "start", "dev"));
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("symbolic link", "--memory 64MiB --no-network");
  }

  @Test
  @Tag("root")
  void aFullStorePausesTheVmUntilThereIsSpace() throws Exception {
    Kernel.required();
    Path disk = diskWithSshd();
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.write(HexFormat.of().parseHex(WRITE));
    }
    Path small = Files.createDirectory(directory.resolve("small"));
    Tool.run("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", small);
    Cli cli = Cli.at(small.resolve("store"));
    try {
      cli.good("init");
      cli.good("checkin", disk, "tiny");
      cli.good("clone", "tiny", "dev");
      List<String> path = mockSsh("");
      Cli.Running run = cli.start(path, "run", "live/dev", "--detach");
      assertThat(run.process().waitFor()).isZero();

      Tool.script(small, "cat /dev/zero >filler || true");
      await("the VM pauses", () -> Files.readString(run.err()).contains("the VM is paused"));
      Cli.Outcome refused = Cli.end(cli.start(path, "exec", "dev", "--", "true"));
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.err()).contains("file system is full");
      assertThat(cli.json("live").get(0).get("state").asString()).isEqualTo("paused");

      Files.delete(small.resolve("filler"));
      await("the VM resumes", () -> Files.readString(run.err()).contains("the VM has resumed"));
      long free = small.toFile().getFreeSpace();
      await("the guest writes again", () -> small.toFile().getFreeSpace() < free - 8 * 4096);
      cli.good("stop", "dev", "--force");
      assertThat(Cli.end(run).err()).doesNotContain("I/O error");
    } finally {
      Cli.end(cli.start("stop", "dev", "--force"));
      Tool.run("umount", "--lazy", small);
    }
  }

  /** The guest resets itself again and again. A mock ssh logs in, and then hangs. */
  @Test
  @Tag("daemon")
  void aRebootEndsACommand() throws Exception {
    Path disk = diskWithSshd();
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.write(HexFormat.of().parseHex("baf90cb006eef4"));
    }
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "tiny");

    List<String> path = mockSsh("case $* in *hang) exec sleep 3600; esac");
    Cli.Outcome run = Cli.end(cli.start(path, "run", "tiny", "--", "hang"));
    assertThat(run.status()).as(run.err()).isEqualTo(255);
    assertThat(run.err()).contains("powered off or rebooted");
  }

  @Test
  @Tag("root")
  void onlyAnEditThatBootsBecomesTheDefault() throws Exception {
    Kernel.required();
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk("Kernel panic - not syncing"), "tiny");
    cli.good("checkin", disk("tiny login: "), "tiny");

    Cli.Outcome bad = edit(cli, "tiny@1");
    assertThat(bad.status()).as(bad.err()).isEqualTo(1);
    assertThat(bad.err()).contains("tiny@3 was not made the default", "kernel panic");
    assertThat(cli.json("list").get(0).get("defaultVersion").asInt()).isEqualTo(2);

    Cli.Outcome good = edit(cli, "tiny");
    assertThat(good.status()).as(good.err()).isZero();
    assertThat(cli.json("list").get(0).get("defaultVersion").asInt()).isEqualTo(4);
  }

  private Cli.Outcome edit(Cli cli, String version) {
    List<String> environment = List.of("env", "XDG_STATE_HOME=" + directory);
    return Cli.end(cli.start(environment, "edit", version, "--test-boot", "--", "touch", "new"));
  }
}
