package io.intarsia.cli.command.offsite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.Run;
import io.intarsia.store.GcPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Which commands keep to the budget of a mirrored store, and what lifts it. */
@Tag("slow")
class MirroredGcTest {
  private static final int CHUNK = 64 << 10;

  @TempDir Path home;

  /** A sample of each chunk that only the first version has. */
  private final List<String> secrets = new ArrayList<>();

  @BeforeEach
  void mirrorTwoVersions() throws IOException {
    Run.good(home, "init");
    Run.good(home, "config", "undelete.days", "0");
    Run.good(home, "config", "frame.size", "64KiB");
    Run.good(home, "config", "pack.size", "256KiB");
    byte[] disk = new byte[64 * CHUNK];
    new Random(1).nextBytes(disk);
    Run.good(home, "checkin", Files.write(home.resolve("1.raw"), disk).toString(), "vm");
    for (int at = 0; at < disk.length; at += 4 * CHUNK) {
      secrets.add(new String(disk, at + 100, 32, ISO_8859_1));
      Arrays.fill(disk, at, at + CHUNK, (byte) 0);
    }
    Run.good(home, "checkin", Files.write(home.resolve("2.raw"), disk).toString(), "vm");
    updateMirror();
  }

  @Test
  void everyGcLeavesGarbageThatOptimizeFrees() {
    assertDefers(Run.json(home, "remove", "vm@1", "--dry-run").get("gc"));
    Run.good(home, "config", "gc.auto", "1");
    assertDefers(Run.json(home, "remove", "vm@1").get("gc"));
    assertDefers(Run.json(home, "expire", "--keep-last", "1").get("gc"));
    assertDefers(Run.json(home, "gc", "--dry-run"));
    assertThat(Run.good(home, "gc").text()).contains("of garbage left", "intarsia optimize");
    assertFrees(Run.json(home, "optimize"));
  }

  @Test
  void restoredStoreHasBudgetUntilItsMirrorsAreForgotten() throws IOException {
    FileTrees.delete(home.resolve(".intarsia"));
    Run.good(home, "mirror", "--restore", home.resolve("mirror").toString());
    Run.good(home, "remove", "vm@1");
    assertDefers(Run.json(home, "gc"));
    FileTrees.delete(home.resolve(".intarsia/mirrors"));
    assertFrees(Run.json(home, "gc"));
    assertThat(home.resolve(".intarsia/mirrors")).doesNotExist();
  }

  @Test
  void zeroSlackErasesDataFromStoreAndMirror() throws IOException {
    Run.good(home, "remove", "vm@1", "--purge");
    Run.good(home, "gc");
    updateMirror();
    assertThat(hasSecret("mirror")).isTrue();
    Run.good(home, "config", "gc.slack", "0");
    assertFrees(Run.json(home, "gc"));
    Run.good(home, "config", "gc.slack", "3");
    updateMirror();
    assertThat(hasSecret(".intarsia")).isFalse();
    assertThat(hasSecret("mirror")).isFalse();
  }

  @Test
  void optimizeWarnsOfTheUploadBeforeItConvertsAllVersions() throws IOException {
    Run.good(home, "config", "frame.size", "256KiB");
    byte[] disk = new byte[16 * CHUNK];
    new Random(2).nextBytes(disk);
    Run.good(home, "checkin", Files.write(home.resolve("3.raw"), disk).toString(), "vm");
    Run.good(home, "checkin", home.resolve("2.raw").toString(), "vm");
    Run.good(home, "config", "frame.size", "128KiB");

    String warning = "1.0 MiB, which the next mirror update uploads";
    assertThat(Run.good(home, "optimize", "vm").err()).doesNotContain("converting");
    assertThat(Run.good(home, "optimize", "--dry-run").err()).contains(warning);
    assertThat(Run.good(home, "optimize").err()).contains(warning);
    assertThat(Run.good(home, "optimize").err()).doesNotContain("converting");
  }

  @Test
  void aRemovedVersionComesBackFromTheMirrorAlone() throws IOException {
    Run.good(home, "config", "undelete.days", "" + GcPolicy.DEFAULT.undeleteDays());
    Run.good(home, "remove", "vm", "--all");
    Run.good(home, "gc");
    updateMirror();
    String restored = "--store=" + home.resolve("restored");
    Run.good(home, restored, "mirror", "--restore", home.resolve("mirror").toString());
    Run.good(home, restored, "undelete", "vm@1");
    assertThat(Run.good(home, restored, "checkout", "vm@1", "-").out())
        .isEqualTo(Files.readAllBytes(home.resolve("1.raw")));
  }

  private void updateMirror() {
    Run.good(home, "mirror", home.resolve("mirror").toString());
  }

  private static void assertDefers(JsonNode gc) {
    assertThat(gc.get("deferredBytes").asLong()).isGreaterThan(10L * CHUNK);
  }

  private static void assertFrees(JsonNode gc) {
    assertThat(gc.get("deferredBytes").asLong()).isZero();
    assertThat(gc.get("freedBytes").asLong()).isGreaterThan(10L * CHUNK);
  }

  private boolean hasSecret(String directory) throws IOException {
    try (var files = Files.walk(home.resolve(directory))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (secrets.stream().anyMatch(Files.readString(file, ISO_8859_1)::contains)) {
          return true;
        }
      }
    }
    return false;
  }
}
