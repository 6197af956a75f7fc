package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with which {@code nightly --test} checks its destinations. */
@Tag("root")
class DestinationProbeTest {
  @TempDir Path work = Path.of("");

  private static Object[] probe(Path destination) {
    return new Object[] {"push", "--backups", "--probe", "--quiet", destination};
  }

  @Test
  void failsOnAFullDiskAndWarnsOfANearlyFullOne() {
    Kernel.required();
    Cli cli = Cli.create(work.resolve("store"));
    Kernel.mounted(
        Path.of("small"),
        "tmpfs",
        "size=200M",
        disk -> {
          Path far = Cli.create(disk.resolve("far")).store();
          Object[] mirror = {"mirror", "--probe", "--quiet", disk.resolve("mirror")};
          for (Cli.Outcome low : List.of(cli.run(probe(far)), cli.run(mirror))) {
            assertThat(low.err()).contains("less than 1 GiB");
            assertThat(low.status()).isZero();
          }

          Tool.run(
              "fallocate", "-l", disk.toFile().getUsableSpace() - (4 << 20), disk.resolve("other"));
          cli.refused("is full", probe(far));
          cli.refused("is full", mirror);
        });
  }

  @Test
  void failsIfPartOfTheStoreIsNotWritable() {
    Kernel.required();
    Cli cli = Cli.create(work.resolve("store"));
    Path far = Cli.create(work.resolve("far")).store();
    Kernel.mounted(
        Path.of("small"),
        "tmpfs",
        "size=64K",
        small -> {
          for (String name : List.of("tmp", "sessions")) {
            Tool.run("mv", far.resolve(name), small);
            Tool.run("ln", "-s", small.resolve(name), far);
          }
          cli.refused("a test write to the store failed", probe(far));
          assertThat(small.resolve("tmp")).isEmptyDirectory();
          Kernel.mounted(
              Path.of("fixed"),
              "tmpfs",
              "ro",
              readOnly -> {
                Tool.run("ln", "-s", readOnly, far.resolve("packs/ab"));
                cli.refused("'packs/ab' is not writable", probe(far));
              });
        });
  }
}
