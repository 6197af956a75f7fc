package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code mount} with the kernel's own mount of the same disk. */
@Tag("root")
class MountTest {
  private static final int STEPS = Sample.count(120, 300);
  private static final int MAX_IO_BYTES = 300_000;

  /** Creates every kind of file and metadata that a mount can expose. */
  private static final String FILL =
      """
      mkdir -p a/b empty many; echo one > a/one; ln a/one a/b/two; ln a/one three
      ln -s ../one a/b/link; ln a/b/link a/linked; touch "$(printf 'a/n\\344me')"
      mknod a/null c 1 3; mknod a/large b 8 300; mkfifo a/fifo
      setfattr -n user.test -v value a/one; setfattr -n trusted.test -v 1 a/b
      setfacl -m u:1000:rwx,g:12:r a/one; setfacl -d -m u:1000:rwx a/b
      truncate -s 10M a/sparse; echo middle | dd of=a/sparse bs=1 seek=4000000 conv=notrunc status=none
      head -c 9000000 /dev/urandom > big; chown 5:6 big; chmod 4750 big
      touch -d '1960-01-01 12:00:00.123456789' a/one
      echo all > open; chmod 644 open
      cd many; seq 4200 | xargs touch
      """;

  @TempDir static Path directory = Path.of("");
  private static Path disk = Path.of("");
  private static Path point = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));
  private static Cli.@Nullable Running server;

  @BeforeAll
  static void mount() throws IOException, InterruptedException {
    Kernel.required();
    disk = directory.resolve("disk.raw");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", disk, "64M");
    Kernel.mounted(disk, "loop", at -> Tool.script(at, FILL));
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk, "disk");
    cli.good("clone", "disk", "live");
    point = Files.createDirectory(directory.resolve("point"));
    server = mounted(cli.start("mount", point));
  }

  private static Cli.Running mounted(Cli.Running started) throws IOException, InterruptedException {
    while (Files.size(started.out()) == 0 && started.process().isAlive()) {
      Thread.sleep(20);
    }
    return started;
  }

  @AfterAll
  static void unmount() {
    if (server != null) {
      cli.good("umount", point);
      assertThat(Cli.end(server).status()).isZero();
    }
  }

  @Test
  void filesMatchKernelMount() {
    Path files = point.resolve("images/disk/1/files/p0");
    Tool.run("cmp", disk, point.resolve("images/disk/1/disk.raw"));
    Kernel.mounted(
        disk,
        "ro,loop",
        real -> {
          Tool.run("diff", "-r", "--no-dereference", "--exclude=fifo", real, files);
          for (List<Path> pair : List.of(List.of(real, files), List.of(files, real))) {
            assertThat(
                    Tool.run(
                            "rsync",
                            "-aHAXin",
                            "--delete",
                            pair.getFirst() + "/",
                            pair.getLast() + "/")
                        .text())
                .isEmpty();
          }
          assertThat(listMetadata(files)).isEqualTo(listMetadata(real));
        });
  }

  private static List<String> listMetadata(Path tree) {
    String fields = "%P %y %m %U %G %T@ %l";
    String all =
        Tool.run(
                "find",
                tree,
                "-type",
                "d",
                "-printf",
                fields + "\\n",
                "-o",
                "-printf",
                fields + " %s %n\\n")
            .text();
    return all.lines().sorted().toList();
  }

  @Test
  void namesUnreadablePartitionsOnce() throws Exception {
    Cli other = Cli.create(directory.resolve("luks-store"));
    Tool.script(
        directory,
        """
        mkdir luks-point; truncate -s 4M luks.raw; echo 2048,,83 | sfdisk -q luks.raw
        printf 'LUKS\\272\\276' | dd of=luks.raw bs=1M seek=1 conv=notrunc status=none
        """);
    other.good("checkin", directory.resolve("luks.raw"), "sealed");
    Path at = directory.resolve("luks-point");
    Cli.Running mount = mounted(other.start("mount", at));
    try {
      Tool.run("ls", "-R", at, at);
    } finally {
      other.good("umount", at);
    }

    assertThat(Cli.end(mount).err()).containsOnlyOnce("p1 was not examined: crypto_LUKS");
  }

  @Test
  void exposesContentDigestAsAttribute() {
    Path big = point.resolve("images/disk/1/files/p0/big");
    assertThat(Tool.run("getfattr", "--only-values", "-n", "user.intarsia.content", big).text())
        .contains(Tool.sha256(big));
  }

  @Test
  void liveDiskBehavesLikeRegularFile() throws IOException {
    Path live = point.resolve("live/live.raw");
    byte[] model = Files.readAllBytes(disk);
    Random random = Sample.varyingRandom(STEPS);
    try (FileChannel channel =
        FileChannel.open(live, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (int step = 0; step < STEPS; step++) {
        int offset = random.nextInt(model.length);
        byte[] bytes = new byte[Math.min(model.length - offset, 1 + random.nextInt(MAX_IO_BYTES))];
        if (step % 30 == 0) {
          Tool.run("fallocate", "-p", "-o", offset, "-l", bytes.length, live);
          System.arraycopy(bytes, 0, model, offset, bytes.length);
        } else if (random.nextBoolean()) {
          random.nextBytes(bytes);
          channel.write(ByteBuffer.wrap(bytes), offset);
          System.arraycopy(bytes, 0, model, offset, bytes.length);
        } else {
          channel.read(ByteBuffer.wrap(bytes), offset);
          assertThat(Arrays.equals(model, offset, offset + bytes.length, bytes, 0, bytes.length))
              .as("step %d: %d bytes at %d", step, bytes.length, offset)
              .isTrue();
        }
      }
      channel.force(false);
    }
    assertThat(Files.mismatch(live, Files.write(directory.resolve("model"), model))).isEqualTo(-1);
  }

  /** File modes inside a disk would protect nothing if anyone could read the whole disk. */
  @Test
  void enforcesFileModesAndImagePermissionsForOtherUsers()
      throws IOException, InterruptedException {
    cli.good("checkin", disk, "theirs");
    cli.good("access", "theirs", "--owner", "bin");
    cli.good("access", "theirs", "--grant", "sys:read", "--grant", "@mail:write");
    cli.good("checkin", disk, "theirs", "--keep-default");
    cli.good("checkin", disk, "draft", "--keep-default");
    String ovf =
        """
        <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1">
        <References><File ovf:id="f" ovf:href="vm.raw"/></References>
        <DiskSection><Disk ovf:diskId="d" ovf:fileRef="f" ovf:capacity="4096"/></DiskSection></Envelope>
        """;
    Images.random(directory.resolve("vm.raw"), 8, 4096);
    cli.good(
        "checkin",
        Files.writeString(directory.resolve("vm.ovf"), ovf),
        "vm",
        "--allow-backing",
        directory);
    cli.good("access", "vm", "--grant", "sys:read");
    Path shared = Files.createDirectory(directory.resolve("shared"));
    Cli.Running others = mounted(cli.start("mount", "--allow-other", shared));
    try {
      assertThat(readers(shared, "images/disk/1/files/p0/open")).isEqualTo("daemon bin sys games");
      assertThat(readers(shared, "images/disk/1/disk.raw")).isEmpty();
      assertThat(readers(shared, "live/live.raw")).isEmpty();
      assertThat(readers(shared, "images/vm/1/files/attachments/vm.ovf")).isEqualTo("sys");
      assertThat(readers(shared, "images/theirs/1/disk.raw")).isEqualTo("bin sys games");
      assertThat(readers(shared, "images/theirs/1/files/p0/open")).isEqualTo("bin sys games");
      assertThat(readers(shared, "images/theirs/2/disk.raw")).isEqualTo("bin games");
      assertThat(readers(shared, "images/draft/1/files/p0/open")).isEmpty();
    } finally {
      cli.good("umount", shared);
      Cli.end(others);
    }
  }

  /** Returns the test users who can read a file. {@code games} runs with the group mail. */
  private static String readers(Path mount, String file) {
    String script =
        """
        cd "$1"
        for ids in daemon:daemon bin:bin sys:sys games:mail; do
          setpriv --reuid "${ids%:*}" --regid "${ids#*:}" --clear-groups head -c 1 "$2" \
            >/dev/null 2>&1 && echo "${ids%:*}"
        done
        true
        """;
    return String.join(
        " ", Tool.run("sh", "-c", script, "sh", mount, file).text().lines().toList());
  }

  @Test
  void reflectsAddedAndRemovedVersions() throws IOException, InterruptedException {
    Path other = Images.random(directory.resolve("other"), 7, 100_000);
    cli.good("checkin", other, "other");
    awaitExistence(point.resolve("images/other/1/disk.raw"), true);
    cli.good("remove", "other@1");
    awaitExistence(point.resolve("images/other"), false);
  }

  private static void awaitExistence(Path file, boolean wanted) throws InterruptedException {
    for (int i = 0; Files.exists(file) != wanted; i++) {
      assertThat(i).as("tenths of a second for " + file).isLessThan(600);
      Thread.sleep(100);
    }
  }

  @Test
  void corruptFileFailsWithoutAffectingOthers() throws IOException, InterruptedException {
    Path store = directory.resolve("damaged");
    Tool.run("cp", "-r", cli.store(), store);
    Path pack = Path.of("");
    try (Stream<Path> packs = Files.walk(store.resolve("packs"))) {
      pack =
          packs
              .filter(Files::isRegularFile)
              .max((a, b) -> Long.compare(a.toFile().length(), b.toFile().length()))
              .orElseThrow();
    }
    Images.put(new byte[4 << 20], pack, Files.size(pack) / 4); // more than can be healed
    Path at = Files.createDirectory(directory.resolve("elsewhere"));
    Cli.Running damaged = mounted(Cli.at(store).start("mount", "disk", at));
    Tool read = Tool.upTo(1, "cat", at.resolve("big"), at.resolve("a/one"));
    damaged.process().destroy();
    Cli.Outcome end = Cli.end(damaged);
    assertThat(read.text()).contains("big: Input/output error").endsWith("one\n");
    assertThat(end.status()).isZero();
    assertThat(end.err().lines().filter(line -> line.startsWith("intarsia: /big: "))).hasSize(1);
  }
}
