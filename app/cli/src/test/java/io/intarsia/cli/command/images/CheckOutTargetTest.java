package io.intarsia.cli.command.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the name of a check-out's file means. */
class CheckOutTargetTest {
  @TempDir Path home;
  private Path disk;

  @BeforeEach
  void checkIn() throws IOException {
    disk = Files.writeString(home.resolve("disk.raw"), "x".repeat(4096));
    Run.good(home, "checkin", disk.toString(), "web");
  }

  @Test
  void aFlatExtentIsRaw() {
    Run.good(home, "checkout", "web", home + "/web-flat.vmdk");
    assertThat(home.resolve("web-flat.vmdk")).hasSameBinaryContentAs(disk);
  }

  @Test
  void anOverlayRecordsTheFormatThatItsBackingFileGets() {
    Run.good(home, "checkout", "web", home + "/base.vhd");
    Run.good(
        home, "checkout", "web", home + "/top.qcow2", "--backing=web", "--backing-file=base.vhd");
    assertThat(home.resolve("top.qcow2")).content(StandardCharsets.ISO_8859_1).contains("vpc");
  }

  @Test
  void anOverlayDoesNotReplaceItsBackingFile() {
    Run run =
        Run.at(
            home,
            "checkout",
            "web",
            home + "/a.qcow2",
            "--backing=web",
            "--backing-file=./a.qcow2");
    assertThat(run.err()).contains("its own backing file");
  }

  @Test
  void theFileOfTheKeyCommandIsNotReplaced() throws IOException {
    Path key = Files.writeString(home.resolve("key"), "secret");
    Map<String, String> environment =
        Map.of("HOME", home.toString(), "INTARSIA_KEY_COMMAND", "cat '" + key + "'");
    assertThat(Run.in(environment, false, "checkout", "web", key.toString()).status()).isOne();
    assertThat(key).hasContent("secret");
  }
}
