package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A command's output survives a power failure right after it exits. XFS exposes a missing sync: it
 * leaves the file empty, even if it replaced an older one. Needs root and loop devices.
 */
@Tag("root")
class PowerFailureTest {
  @TempDir Path directory = Path.of("");

  @Test
  void completedCheckOutSurvivesPowerFailure() throws IOException {
    Kernel.required();
    Path image = Images.random(directory.resolve("image"), 5, 3 << 20);
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", image, "image");
    Path target = directory.resolve("target");
    Tool.script(directory, "truncate -s 320M target; mkfs.xfs -q target");
    Kernel.mounted(
        target,
        "loop",
        point -> {
          Tool.run("cp", image, point.resolve("older"));
          Tool.run("sync", "-f", point);
          cli.good("checkout", "image", point.resolve("older"));
          cli.good("checkout", "image", point.resolve("new.qcow2"), "--format", "qcow2");
          Tool.run("xfs_io", "-x", "-c", "shutdown", point);
        });
    Path copies = Files.createDirectory(directory.resolve("copies"));
    Kernel.mounted(target, "loop", point -> Tool.run("cp", "-r", point + "/.", copies));
    assertThat(copies.resolve("older")).hasSameBinaryContentAs(image);
    Tool.run("qemu-img", "compare", image, copies.resolve("new.qcow2"));
  }
}
