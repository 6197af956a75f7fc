package io.intarsia.interop.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Updates disks in place, and checks them with {@code cmp}. */
class DeployTest {
  private static final int KILLS = 2;

  @TempDir static Path directory = Path.of("");
  private static Path before = Path.of("");
  private static Path after = Path.of("");
  private static Path file = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  /** An ext4 file system before and after files were added, removed, extended and shrunk. */
  @BeforeAll
  static void prepare() throws IOException {
    Tool.script(
        directory,
        """
        mkdir tree; for i in $(seq 1 300); do seq $i 3000 > tree/$i; done
        seq 1 900000 > tree/large; truncate -s 40M before; mke2fs -q -F -t ext4 -d tree before
        cp before after; seq 5 400000 > new
        printf 'rm 7\\nrm 8\\nwrite new 7\\nwrite tree/9 nine\\nrm large\\nwrite new large\\n' > script
        debugfs -w -f script after > /dev/null 2>&1
        """);
    before = directory.resolve("before");
    after = directory.resolve("after");
    file = directory.resolve("file");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", before, "disk");
    cli.good("checkin", after, "disk");
  }

  private static JsonNode deploy(String version, Path expected) {
    JsonNode result = cli.json("deploy", version, file);
    Tool.run("cmp", file, expected);
    return result;
  }

  @Test
  void updatesFileInPlaceWithOrWithoutSidecar() throws IOException {
    deploy("disk@1", before);
    JsonNode forward = deploy("disk@2", after);
    assertThat(forward.get("source").stringValue()).isEqualTo("note");
    Files.delete(directory.resolve("file.intarsia"));
    JsonNode back = deploy("disk@1", before);
    assertThat(back.get("source").stringValue()).isEqualTo("file");
  }

  @Test
  @Tag("kill")
  void recoversFromKilledDeploy() throws IOException, InterruptedException {
    deploy("disk@1", before);
    for (int i = 1; i <= KILLS; i++) {
      Cli.Running running = cli.start("deploy", "disk@2", file);
      Path sidecar = directory.resolve("file.intarsia");
      while (running.process().isAlive() && !Files.readString(sidecar).startsWith("unfinished")) {
        running.process().waitFor(1, TimeUnit.MILLISECONDS);
      }
      running.process().waitFor(10L * i, TimeUnit.MILLISECONDS);
      running.process().destroyForcibly().waitFor();
      deploy(i % 2 == 0 ? "disk@1" : "disk@2", i % 2 == 0 ? before : after);
      deploy("disk@1", before);
    }
  }

  /** On a file system with reflinks, the copy takes almost no space. Needs root. */
  @Test
  @Tag("root")
  void equalRangesAreCloned() throws IOException {
    Kernel.required();
    Path image = directory.resolve("xfs");
    Tool.script(directory, "truncate -s 160M xfs; mkfs.xfs -q --unsupported -m reflink=1 xfs");
    Kernel.mounted(
        image,
        "loop",
        point -> {
          Path near = point.resolve("near.raw");
          Path copy = point.resolve("copy.raw");
          cli.good("deploy", "disk@1", near);
          JsonNode result = cli.json("deploy", "disk@2", copy, "--cache", point);
          Tool.run("cmp", copy, after);
          assertThat(result.get("source").stringValue()).isEqualTo("cache");
          assertThat(result.get("copiedBytes").longValue()).isGreaterThan(1 << 20);
          assertThat(Tool.run("filefrag", "-v", copy).text()).contains("shared");
        });
  }

  @Test
  @Tag("root")
  void devicesAreUpdatedInPlace() throws IOException {
    Kernel.required();
    Files.copy(before, file, StandardCopyOption.REPLACE_EXISTING);
    Tool.run("truncate", "-s", "41M", file);
    Path device = Path.of(Tool.run("losetup", "-f", "--show", file).text().strip());
    try {
      JsonNode result = cli.json("deploy", "disk@2", device);
      assertThat(result.get("source").stringValue()).isEqualTo("file");
      assertThat(result.get("writtenBytes").longValue()).isLessThan(20 << 20);
      Tool.run("cmp", "-n", Files.size(after), device, after);
    } finally {
      Tool.run("losetup", "-d", device);
    }
  }
}
