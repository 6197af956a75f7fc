package io.intarsia.interop;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Check-ins of block devices: what is only mounted read only is a consistent image. Needs root and
 * loop devices.
 */
@Tag("root")
class DeviceCheckInTest {
  @TempDir Path directory = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void prepare() {
    cli = Cli.create(directory.resolve("store"));
  }

  /** Its mounts have numbers of their own, not those of the device. */
  @Test
  void btrfsMountedReadOnly() {
    Tool.script(directory, "truncate -s 112M disk; mkfs.btrfs -q -m single disk");
    judge("", device -> device);
  }

  @Test
  void aDiskOfWhichAPartitionIsMountedReadOnly() throws IOException {
    Images.disk(directory.resolve("disk"), "20M", "label: gpt\nstart=2048,size=16384\nsize=8192\n");
    Tool.script(directory, "mke2fs -q -F -t ext4 -E offset=1048576 disk 8M");
    judge("-P", device -> Path.of(device + "p1"));
  }

  private interface Part {
    Path of(Path device);
  }

  private void judge(String option, Part part) {
    Kernel.required();
    attached(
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

  private void attached(String option, Consumer<Path> work) {
    Path disk = directory.resolve("disk");
    String name = Tool.run("sh", "-euc", "losetup -f --show " + option + " \"$0\"", disk).text();
    Path device = Path.of(name.strip());
    if (!option.isEmpty()) {
      // not every kernel knows partition tables; where it does, this fails
      Tool.upTo(1, "partx", "-a", device);
    }
    try {
      work.accept(device);
    } finally {
      Tool.run("losetup", "-d", device);
    }
  }
}
