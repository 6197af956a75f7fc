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
  void aReplicaFollowsTheWritesUntilItHasItsOwn() throws IOException {
    Path source = home.resolve(".intarsia");
    Path replica = home.resolve("replica");
    Run.good(home, "--store=" + replica, "init");
    for (int night = 0; night < 3; night++) {
      Run.good(home, "push", "--all", replica.toString());
      assertThat(read(replica)).isEqualTo(content);
      assertThat(Run.json(home, "push", "--all", replica.toString()).get("versions")).isEmpty();
      write(source);
    }
    write(replica);
    byte[] own = content.clone();
    write(source);
    assertThat(Run.good(home, "push", "--all", replica.toString()).err())
        .contains("vm.snapshots@3");
    assertThat(read(replica)).isEqualTo(own);
    assertThat(Run.good(home, "--store=" + replica, "checkout", "vm.snapshots", "-").out())
        .isEqualTo(content);
    assertThat(Run.json(home, "versions", "base")).hasSize(1);
  }

  private void write(Path store) throws IOException {
    content[70_000]++;
    try (Library library = Libraries.open(store);
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, content, 0, content.length);
    }
  }

  private byte[] read(Path store) throws IOException {
    try (Library library = Libraries.open(store);
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      return disk.read(0, content.length);
    }
  }

  @Test
  void aRestoredStoreHasTheWritesAndAnIdleImageAddsNothing() throws IOException {
    write(home.resolve(".intarsia"));
    String mirror = home.resolve("mirror").toString();
    Run.good(home, "mirror", mirror);
    // Only the spare copy of the snapshot's manifest follows.
    assertThat(Run.json(home, "mirror", mirror).get("copiedBytes").asLong()).isLessThan(1024);
    assertThat(Run.json(home, "mirror", mirror).get("copiedFiles").asInt()).isZero();
    assertThat(Run.json(home, "versions", "base")).hasSize(1);

    Path restored = home.resolve("restored");
    Run.good(home, "--store=" + restored, "mirror", "--restore", mirror);
    assertThat(read(restored)).isEqualTo(content);
  }
}
