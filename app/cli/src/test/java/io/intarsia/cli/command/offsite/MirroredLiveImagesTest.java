package io.intarsia.cli.command.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MirroredLiveImagesTest {
  @TempDir Path home;
  private final byte[] content = new byte[1 << 18];

  @BeforeEach
  void cloneAnImage() throws IOException {
    new Random(1).nextBytes(content);
    Run.good(home, "checkin", Files.write(home.resolve("disk"), content).toString(), "base");
    Run.good(home, "clone", "base", "vm");
  }

  @Test
  void aRestoredStoreHasTheWritesAndAnIdleImageAddsNothing() throws IOException {
    content[70_000]++;
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, content, 0, content.length);
    }
    String mirror = home.resolve("mirror").toString();
    Run.good(home, "mirror", mirror);
    // Only the spare copy of the snapshot's manifest follows.
    assertThat(Run.json(home, "mirror", mirror).get("copiedBytes").asLong()).isLessThan(1024);
    assertThat(Run.json(home, "mirror", mirror).get("copiedFiles").asInt()).isZero();
    assertThat(Run.json(home, "versions", "base")).hasSize(1);

    Path restored = home.resolve("restored");
    Run.good(home, "--store=" + restored, "mirror", "--restore", mirror);
    try (Library library = Libraries.open(restored);
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      assertThat(disk.read(0, content.length)).isEqualTo(content);
    }
  }
}
