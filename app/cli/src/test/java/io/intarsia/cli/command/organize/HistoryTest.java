package io.intarsia.cli.command.organize;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Random;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Version references, default versions and provenance. */
class HistoryTest {
  @TempDir Path home;

  @BeforeEach
  void createThreeVersions() throws IOException {
    for (int i = 1; i <= 3; i++) {
      checkIn(i, "disk");
    }
  }

  private void checkIn(int content, String... words) throws IOException {
    Path file = Files.write(home.resolve("image"), new byte[content * 10_000]);
    String[] all = new String[words.length + 2];
    all[0] = "checkin";
    all[1] = file.toString();
    System.arraycopy(words, 0, all, 2, words.length);
    Run.good(home, all);
  }

  private int version(String reference) {
    return Run.json(home, "show", reference).get("version").asInt();
  }

  @Test
  void pinsAndUnpinsTheDefault() throws IOException {
    assertThat(Run.json(home, "default", "disk", "1").get("defaultVersion").asInt()).isEqualTo(1);
    assertThat(version("disk")).isEqualTo(1);
    assertThat(Run.json(home, "default", "disk", "newest").get("defaultVersion").asInt())
        .isEqualTo(3);
    checkIn(4, "disk");
    assertThat(version("disk")).isEqualTo(4);
  }

  @Test
  void defaultAcceptsAnyVersionReference() throws IOException {
    Run.good(home, "default", "disk@2");
    assertThat(version("disk")).isEqualTo(2);
    assertThat(version("disk@default")).isEqualTo(2);
    assertThat(Run.at(home, "remove", "disk@default", "--all").err()).contains("omit the @V");
    assertThat(Run.good(home, "default", "disk", "newest").text()).startsWith("unpinned");
    assertThat(Run.good(home, "default", "disk@latest").text())
        .startsWith("pinned 'disk' to disk@3");
    checkIn(4, "disk");
    assertThat(version("disk")).isEqualTo(3);
    Run.good(home, "default", "disk", "9999-01-01");
    assertThat(version("disk")).isEqualTo(4);
  }

  @Test
  void acceptsShortOptionsAndDurations() throws IOException {
    assertThat(Run.json(home, "remove", "disk", "-a", "-n").get("dryRun").asBoolean()).isTrue();
    assertThat(
            Run.json(home, "remove", "disk", "--by-arrival", "--keep-within", "36h")
                .get("versions"))
        .isEmpty();
    assertThat(Run.json(home, "log", "--since", "7d"))
        .isNotEmpty()
        .isEqualTo(Run.json(home, "log"));
    checkIn(4, "disk", "-m", "-no longer empty");
    assertThat(Run.good(home, "versions", "disk").text()).contains("-no longer empty");
  }

  private static final String STALE_DEFAULT_WARNING =
      "'disk' still refers to disk@%1$d, not to disk@%2$d; run 'intarsia default disk@%2$d'";

  @Test
  void warnsIfANewVersionDoesNotBecomeTheDefault() {
    String image = home.resolve("image").toString();
    assertThat(Run.good(home, "checkin", image, "disk").err()).doesNotContain("still refers to");
    assertThat(Run.good(home, "checkin", image, "disk", "--keep-default").err())
        .contains(STALE_DEFAULT_WARNING.formatted(4, 5));
    Run later = Run.good(home, "--json", "checkin", image, "disk");
    assertThat(later.err()).contains(STALE_DEFAULT_WARNING.formatted(4, 6));
    assertThat(later.text()).contains("\"notes\":[]");
    String other = home.resolve("other").toString();
    Run.good(home, "--store", other, "init");
    Run.good(home, "push", "disk@1", other);
    Run.good(home, "--store", other, "default", "disk", "1");
    assertThat(Run.good(home, "push", "disk@2", other).err())
        .contains("in " + other + ": " + STALE_DEFAULT_WARNING.formatted(1, 2));
  }

  @Test
  void aCloneOfAVersionThatWasNamedIsReleased() throws IOException {
    Run.good(home, "clone", "disk@2", "vm");
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {1}, 0, 1);
    }
    Run.good(home, "commit", "vm", "disk");
    assertThat(version("disk")).isEqualTo(4);
  }

  @Test
  void resolvesVersionsByTime() {
    Run.good(home, "default", "disk", "1");
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    assertThat(version("disk@latest")).isEqualTo(3);
    assertThat(version("disk@" + today)).isEqualTo(3);
    Run.good(home, "remove", "disk@latest");
    assertThat(version("disk@latest")).isEqualTo(2);
    Run run = Run.at(home, "checkout", "disk@" + today.minusDays(1), home + "/out");
    assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(run.err()).contains("has no version from " + today.minusDays(1) + " or earlier");
  }

  private String id(String reference) {
    return Run.json(home, "show", reference).get("id").asString();
  }

  private void assertRefused(String message, String... words) {
    Run run = Run.at(home, words);
    assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(run.err()).contains(message);
  }

  @Test
  void resolvesVersionsByIdOrDigest() throws IOException {
    String id = id("disk@2");
    assertThat(version(id)).isEqualTo(2);
    assertThat(version(id.substring(0, 8))).isEqualTo(2);
    String sha256 = Run.json(home, "digest", "disk@1").get("sha256").asString();
    assertThat(version(sha256.substring(0, 12).toUpperCase(Locale.ROOT))).isEqualTo(1);
    assertRefused("there is no image '" + id.substring(0, 7) + "';", "show", id.substring(0, 7));
    assertRefused("no image or version matches", "show", "0123456789");
    Run.good(home, "remove", id);
    assertRefused("no image or version matches", "show", id);
  }

  @Test
  void identicalVersionsShareAnId() throws IOException {
    String id = id("disk@2");
    checkIn(2, "other");
    assertThat(Run.json(home, "show", id).get("image").asString()).isEqualTo("other");
    assertRefused("specify one of disk@2, other@1", "remove", id);
  }

  @Test
  void prefersAnImageNameToAnIdPrefix() throws IOException {
    String name = id("disk@2").substring(0, 8);
    checkIn(3, name);
    assertThat(Run.json(home, "show", name).get("image").asString()).isEqualTo(name);
  }

  @Test
  void resolvesTheOldIdAfterReindexing() throws Exception {
    String image = home.resolve("ext4").toString();
    ProcessBuilder builder = new ProcessBuilder("mke2fs", "-q", "-F", "-t", "ext4", image, "1m");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    Run.good(home, "checkin", image, "disk", "--no-index");
    String id = id("disk@4");
    Run.good(home, "reindex", "disk@4");
    assertThat(id("disk@4")).isNotEqualTo(id);
    assertThat(version(id)).isEqualTo(4);
  }

  @Test
  void removesVersionsByRetentionPolicyOrAllAtOnce() {
    Run.good(home, "default", "disk", "1");
    String[] keepToday = {"remove", "disk", "--keep-daily", "7", "--keep-monthly", "1"};
    assertThat(Run.json(home, keepToday).get("versions").toString()).isEqualTo("[2]");
    assertThat(Run.json(home, "remove", "disk", "--all").get("versions").toString())
        .isEqualTo("[1,3]");
    assertThat(Run.json(home, "list")).isEmpty();
  }

  @Test
  void dryRunEstimatesTheFreedSpace() throws IOException {
    byte[] noise = new byte[3_000_000];
    new Random(1).nextBytes(noise);
    Path file = Files.write(home.resolve("noise"), noise);
    Run.good(home, "checkin", file.toString(), "noise");
    JsonNode gc = Run.json(home, "remove", "noise", "--all", "--dry-run").get("gc");
    assertThat(gc.get("dryRun").asBoolean()).isTrue();
    assertThat(gc.get("freedBytes").asLong()).isBetween(3_000_000L, 3_100_000L);
    assertThat(Run.good(home, "remove", "noise", "--dry-run").text())
        .contains("would remove noise@1\n", "would free 2.9 MiB\n");
    assertThat(version("noise")).isEqualTo(1);
    Run.good(home, "remove", "noise", "--purge");
    assertThat(Run.json(home, "gc").get("freedBytes").asLong())
        .isCloseTo(gc.get("freedBytes").asLong(), Offset.offset(150_000L));
  }

  @Test
  void provenanceIndentsBranchesAndFoldsOtherImages() throws IOException {
    checkIn(5, "web", "--derived-from", "disk@1");
    checkIn(6, "web");
    checkIn(7, "mail", "--derived-from", "disk@1");
    String time = " +20\\S* \\S* UTC";
    assertThat(Run.good(home, "provenance", "web@1", "--all").text().replaceAll(time, ""))
        .isEqualTo("disk@1\n└ web@1  <\n  web@2\n└ mail@1\ndisk@2\ndisk@3\n");
    assertThat(Run.good(home, "provenance", "web@1").text().replaceAll(time, ""))
        .isEqualTo(
            """
            disk@1
            └ (1 other image and 1 other version)
            └ web@1  <
              web@2
            disk@3
            To show every version, add --all.
            """);
  }
}
