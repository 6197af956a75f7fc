package io.intarsia.interop.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Ntfs;
import io.intarsia.interop.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store on a shared file system. ntfs-3g simulates one: on an image file, the kernel sees it as
 * any other FUSE driver. Needs root.
 */
@Tag("root")
class SharedStoreTest {
  @TempDir Path directory = Path.of("");

  @Test
  void warnsOnceAndRefusesASecondHost() throws Exception {
    Kernel.required();
    Path disk = Ntfs.make(directory.resolve("disk"), "-c 4096", "60M");
    Path point = Files.createDirectory(directory.resolve("point"));
    Tool.run("ntfs-3g", disk, point);
    try {
      Cli shared = Cli.at(point.resolve("store"));
      assertThat(shared.run("init").err())
          .hasLineCount(1)
          .contains(
              "the store is on a shared file system (FUSE)", "use it from only one host at a time");
      assertThat(shared.run("gc").err()).contains("the store is on a shared file system (FUSE)");
      assertThat(shared.run("list").err()).isEmpty();

      String script =
          "import fcntl, sys; f = open(sys.argv[1]); fcntl.lockf(f, fcntl.LOCK_SH, 1); print(flush=True); sys.stdin.read()";
      Process otherHost =
          new ProcessBuilder("python3", "-c", script, point + "/store/locks/host").start();
      try {
        assertThat(otherHost.getInputStream().read()).isEqualTo('\n');
        for (String command : List.of("gc", "list")) {
          Cli.Outcome refused = shared.run(command);
          assertThat(refused.status()).as(command).isEqualTo(1);
          assertThat(refused.err()).contains("another host is using the store");
        }
      } finally {
        otherHost.destroyForcibly().waitFor();
      }
      shared.good("gc");
    } finally {
      Tool.run("umount", point);
    }
    assertThat(Cli.at(directory.resolve("store")).run("init").err()).isEmpty();
  }
}
