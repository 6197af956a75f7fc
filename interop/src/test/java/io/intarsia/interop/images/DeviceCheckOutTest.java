package io.intarsia.interop.images;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Check-outs to block devices refuse a device in use. Needs root and loop devices. */
@Tag("root")
class DeviceCheckOutTest {
  @TempDir Path directory = Path.of("");
  private Path image = Path.of("");
  private Path target = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void prepare() throws IOException {
    image = Images.random(directory.resolve("image"), 7, 4 << 20);
    target = Files.createDirectory(directory.resolve("target")).resolve("disk");
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", target, "8M");
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", image, "image");
  }

  @Test
  void writesOnlyToUnusedWritableDevice() {
    Kernel.required();
    String before = Tool.sha256(target);
    withLoopDevice(
        "",
        device -> {
          for (String options : new String[] {"ro,noload", "rw"}) {
            Kernel.mounted(
                device, options, _ -> cli.refused("in use", "checkout", "image", device));
          }
        });
    Tool.run("e2fsck", "-fn", target);
    withLoopDevice("-r", device -> cli.refused("is read-only", "checkout", "image", device));
    withLoopDevice(
        "",
        device -> {
          cli.good("checkout", "image", device);
          Tool.run("cmp", "-n", 4 << 20, image, device);
        });
    if (before.equals(Tool.sha256(target))) {
      throw new AssertionError("nothing was written");
    }
  }

  @Test
  void loopDeviceProtectsOnlyItsOwnFile() {
    Kernel.required();
    Path other = target.resolveSibling("other.raw");
    Tool.run("touch", other);
    withLoopDevice(
        "",
        _ -> {
          cli.refused("attached to /dev/loop", "checkout", "image", target);
          Tool.run("rm", target);
          cli.good("checkout", "image", other);
        });
    Tool.run("cmp", image, other);
  }

  private void withLoopDevice(String option, Consumer<Path> work) {
    String name = Tool.run("sh", "-euc", "losetup -f --show " + option + " \"$0\"", target).text();
    Path device = Path.of(name.strip());
    try {
      work.accept(device);
    } finally {
      Tool.run("losetup", "-d", device);
    }
  }
}
