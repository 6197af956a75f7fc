package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code mount --live} through the kernel. */
@Tag("root")
class LiveDirectoryTest {
  private static final int REWRITES = 400;

  /** Mounts the live directory of a store; {@code umount} ends it. */
  static Cli.Running mounted(Cli cli, Path point, String... options)
      throws IOException, InterruptedException {
    Cli.Running started =
        cli.start(Stream.concat(Stream.of("mount", "--live", point), Stream.of(options)).toArray());
    while (Files.size(started.out()) == 0 && started.process().isAlive()) {
      Thread.sleep(20);
    }
    return started;
  }

  @Test
  void filesAreCompleteAfterCloseAndSurviveKill(@TempDir Path directory)
      throws IOException, InterruptedException {
    Kernel.required();
    Cli cli = Cli.create(directory.resolve("store"));
    Path point = Files.createDirectory(directory.resolve("point"));
    Path file = point.resolve("file");
    Cli.Running server = mounted(cli, point);
    int[] truncated =
        IntStream.range(0, REWRITES)
            .filter(i -> {
              byte[] bytes = new byte[1 + i * 7 % 5000];
              return write(file, bytes) != bytes.length;
            })
            .toArray();
    assertThat(truncated).isEmpty();
    assertThat(Tool.run("stat", "-c", "%o", file).text()).isEqualTo("1048576\n");
    Tool.run("sync", file);
    server.process().destroyForcibly().waitFor();

    Cli.Running next = mounted(cli, point);
    assertThat(Files.size(file)).isEqualTo(1 + (REWRITES - 1) * 7 % 5000);
    cli.good("umount", point);
    assertThat(Cli.end(next).status()).isZero();
  }

  @Test
  void commitsDiskFromImageFile(@TempDir Path directory) throws IOException, InterruptedException {
    Kernel.required();
    Cli cli = Cli.create(directory.resolve("store"));
    Path point = Files.createDirectory(directory.resolve("point"));
    Cli.Running server = mounted(cli, point);
    Path disk = Images.random(directory.resolve("disk"), 7, 3 << 20);
    Path image = point.resolve("vm.qcow2");
    Path above = point.resolve("above.qcow2");
    Tool.run("qemu-img", "convert", "-f", "raw", "-O", "qcow2", disk, image);
    Tool.run("qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", disk, above);
    cli.good("commit", image, "vm");
    assertThat(cli.good("show", "vm")).asString().contains("a guest or another client could write");
    cli.refused("the external file '" + disk, "commit", above, "vm");
    assertThat(cli.run("clone", "vm", point.resolve("clone.qcow2")).err())
        .contains("is a raw disk");
    assertThat(cli.run("clone", "vm", point.resolve("clone.raw")).err()).isEmpty();
    Path clone = point.resolve("clone.raw");
    for (String text : List.of("first", "second")) {
      Files.writeString(clone, text, StandardOpenOption.WRITE);
      cli.good("commit", clone, "vm");
    }
    cli.good("checkin", Images.random(directory.resolve("newer"), 8, 1 << 20), "vm");
    Files.writeString(clone, "third", StandardOpenOption.WRITE);
    cli.refused("lacks the changes of vm@4", "commit", clone, "vm");
    cli.good("umount", point);
    assertThat(Cli.end(server).status()).isZero();

    Path back = directory.resolve("back");
    cli.good("checkout", "vm@1", back);
    assertThat(Files.mismatch(disk, back)).isEqualTo(-1);
  }

  @Test
  void otherCommandsKnowItsFiles(@TempDir Path directory) throws IOException, InterruptedException {
    Kernel.required();
    Cli cli = Cli.create(directory.resolve("store"));
    Path point = Files.createDirectory(directory.resolve("point"));
    Path clone = point.resolve("vm.raw");
    cli.good("checkin", Images.random(directory.resolve("disk"), 7, 3 << 20), "debian");
    Cli.Running server = mounted(cli, point);
    cli.good("clone", "debian", clone);
    Files.writeString(clone, "first", StandardOpenOption.WRITE);
    cli.good("commit", point);
    Files.writeString(clone, "second", StandardOpenOption.WRITE);
    cli.good("commit", clone, "web");
    assertThat(text(cli.good("versions", "web"))).contains("debian@1");

    Path sparse = point.resolve("sparse.raw");
    Tool.run("truncate", "-s", "1G", sparse);
    cli.good("commit", sparse, "empty");
    assertThat(text(cli.good("versions", "empty"))).doesNotContain("@");
    try (FileChannel held = FileChannel.open(sparse, StandardOpenOption.WRITE)) {
      held.write(ByteBuffer.wrap(Files.readAllBytes(clone)));
      assertThat(Long.parseLong(Tool.run("stat", "-c", "%b", sparse).text().strip()) * 512)
          .isBetween(3L << 20, 4L << 20);
      assertThat(text(cli.good("stats")))
          .contains("2 files, 3.0 MiB deduplicated, 3.0 MiB pending");
      assertThat(cli.json("stats").get("storedBytes").asLong()).isLessThan(5 << 20);
    }
    cli.good("commit", point);
    assertThat(text(cli.good("stats"))).contains("6.0 MiB deduplicated, 0 B pending");
    cli.refused("is not the live directory", "commit", directory);
    Path replica = directory.resolve("replica");
    Cli.create(replica);
    assertThat(cli.run("push", "--all", replica).err()).contains("the live directory is left out");
    cli.good("umount", point);
    assertThat(Cli.end(server).status()).isZero();
  }

  @Test
  void nfsHandlesRemainValidAfterRemount(@TempDir Path directory)
      throws IOException, InterruptedException {
    Kernel.required();
    Cli cli = Cli.create(directory.resolve("store"));
    Path point = Files.createDirectory(directory.resolve("point"));
    Cli.Running server = mounted(cli, point);
    String kept = handle("of", Files.writeString(point.resolve("kept"), "kept")).text().strip();
    String gone = handle("of", Files.writeString(point.resolve("gone"), "gone")).text().strip();
    Files.delete(point.resolve("gone"));
    cli.good("umount", point);
    assertThat(Cli.end(server).status()).isZero();

    Cli.Running next = mounted(cli, point);
    Files.writeString(point.resolve("new"), "new");
    assertThat(handle("read", point, kept).text()).isEqualTo("kept\n");
    assertThat(handle("read", point, gone).text()).isEqualTo("Stale file handle\n");
    cli.good("umount", point);
    assertThat(Cli.end(next).status()).isZero();
  }

  private static String text(byte[] output) {
    return new String(output, StandardCharsets.UTF_8);
  }

  private static Tool handle(Object... words) {
    Path script = Path.of("directory", "handle.py").toAbsolutePath();
    return Tool.upTo(
        1, Stream.concat(Stream.of("python3", "-B", script), Stream.of(words)).toArray());
  }

  /** Overwrites a file, and returns the length that is read back. */
  private static long write(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes);
      return Files.readAllBytes(file).length;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
