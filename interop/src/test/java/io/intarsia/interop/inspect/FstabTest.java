package io.intarsia.interop.inspect;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mounts from fstab with the real mount(8) and umount(8), in a namespace of their own. */
@Tag("root")
class FstabTest {
  @Test
  void mountsAndUnmountsTheLineOfTheGuide(@TempDir Path directory) throws IOException {
    Kernel.required();
    Cli.create(directory.resolve("store"));
    Cli.create(directory.resolve("other"));
    Cli.program(Files.createDirectory(directory.resolve("bin")));
    Tool.run("unshare", "--mount", "--propagation", "slave", "directory/fstab.sh", directory);
  }
}
