package io.intarsia.cli.command.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the transcripts of the guides on mirrors and damage. A directory stands for the bucket. */
@Tag("slow")
class MirrorGuidesTest {
  private final Random random = new Random(1);

  @TempDir Path home;

  @BeforeEach
  void checkInADisk() throws Exception {
    Run.good(home, "checkin", diskWith("orders.db", 4, "monday.raw").toString(), "web");
  }

  @Test
  void mirrorsAndRestoresAStore() throws Exception {
    Path tuesday = diskWith("orders.log", 1, "tuesday.raw");
    transcript("mirror.md")
        .path("tuesday.raw", tuesday)
        .path("/srv/images", home.resolve("restored"))
        .mask("intarsia: the new mirror .* is on the store's own file system.*\n", "")
        .mask("intarsia: the store is restored and can be used.*\n", "")
        .checkRest();
    assertStoreHas("restored", tuesday);
  }

  @Test
  void repairsAStoreFromItsMirror() throws Exception {
    Run.good(home, "mirror", home.resolve("mirror").toString());
    damageBeyondParity();
    transcript("damage.md").mask("packs/\\S+", "PACK").mask("byte \\d+", "byte N").checkRest();
    assertStoreHas(".intarsia", home.resolve("monday.raw"));
  }

  /** Masks the figures that depend on the layout that mke2fs has chosen. */
  private Transcript transcript(String guide) throws IOException {
    return new Transcript("docs/guides/" + guide, home)
        .path("s3:bucket/images", home.resolve("mirror"))
        .mask("\\.\\d MiB", " MiB")
        .mask("[1-9]\\d* (chunks|items|files|restored)", "N $1");
  }

  /** Adds a file to the guest, and creates a disk with all its files. */
  private Path diskWith(String file, int mebibytes, String disk) throws Exception {
    byte[] bytes = new byte[mebibytes << 20];
    random.nextBytes(bytes);
    Files.write(Files.createDirectories(home.resolve("tree/srv")).resolve(file), bytes);
    Transcript.shell(home, "mke2fs -q -t ext4 -b 4096 -d tree " + disk + " 32M");
    return home.resolve(disk);
  }

  private void damageBeyondParity() throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia/packs"))) {
      Path pack = files.max(Comparator.comparingLong(it -> it.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(pack);
      Arrays.fill(bytes, 1000 << 10, 1500 << 10, (byte) 0);
      Files.delete(pack);
      Files.write(pack, bytes);
    }
  }

  private void assertStoreHas(String store, Path disk) throws IOException {
    Path copy = home.resolve("copy.raw");
    Run.good(home, "--store", home.resolve(store).toString(), "checkout", "web", copy.toString());
    assertThat(Files.mismatch(copy, disk)).isEqualTo(-1);
  }
}
