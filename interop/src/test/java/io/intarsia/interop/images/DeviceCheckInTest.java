package io.intarsia.interop.images;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Check-ins of block devices. A device that is mounted read-only is consistent. Needs root and loop
 * devices.
 */
@Tag("root")
class DeviceCheckInTest {
  @TempDir Path directory = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void prepare() {
    cli = Cli.create(directory.resolve("store"));
  }

  /** Btrfs mounts have anonymous device numbers, not those of the block device. */
  @Test
  void acceptsMountedBtrfsOnlyIfReadOnly() {
    Tool.script(directory, "truncate -s 112M disk; mkfs.btrfs -q -m single disk");
    assertWritableMountNeedsForce("", device -> device);
  }

  @Test
  void acceptsMountedPartitionOnlyIfReadOnly() throws IOException {
    Images.disk(directory.resolve("disk"), "20M", "label: gpt\nstart=2048,size=16384\nsize=8192\n");
    Tool.script(directory, "mke2fs -q -F -t ext4 -E offset=1048576 disk 8M");
    assertWritableMountNeedsForce("-P", device -> Path.of(device + "p1"));
  }

  private interface MountSource {
    Path of(Path device);
  }

  private void assertWritableMountNeedsForce(String option, MountSource part) {
    Kernel.required();
    withLoopDevice(
        option,
        device -> {
          Path mounted = part.of(device);
          Kernel.mounted(mounted, "ro", _ -> cli.good("checkin", device, "sound"));
          Kernel.mounted(
              mounted,
              "rw",
              _ -> {
                cli.refused("add --force", "checkin", device, "open");
                cli.good("checkin", device, "open", "--force");
              });
        });
  }

  private void withLoopDevice(String option, Consumer<Path> work) {
    Path disk = directory.resolve("disk");
    String name = Tool.run("sh", "-euc", "losetup -f --show " + option + " \"$0\"", disk).text();
    Path device = Path.of(name.strip());
    if (!option.isEmpty()) {
      // not every kernel scans partition tables; partx fails on those that do
      Tool.upTo(1, "partx", "-a", device);
    }
    try {
      work.accept(device);
    } finally {
      Tool.run("losetup", "-d", device);
    }
  }
}
