package io.intarsia.cli.command.images;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Mirror;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.ClientCheckIn;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What {@code checkin} and {@code refresh} say about a download that failed or was interrupted. */
@Tag("slow")
class IncompleteDownloadTest {
  @TempDir Path home;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!DOCTYPE html><title>404</title>",
        "\uFEFF \r\n\t<HTML><BODY>Not Found</BODY></HTML>",
        "<?xml version='1.0'?><Error><Code>NoSuchKey</Code></Error>",
        "<h1>Forbidden</h1>",
        "HTTP/2 404\r\n\r\n<html></html>"
      })
  void rejectsAWebPage(String page) throws IOException {
    Path plain = Files.writeString(home.resolve("plain"), page, UTF_8);
    Path utf16 = Files.writeString(home.resolve("wide"), page, UTF_16);
    Path compressed = home.resolve("compressed");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
      Files.copy(plain, out);
    }
    for (Path file : new Path[] {plain, utf16, compressed}) {
      Run run = Run.at(home, "checkin", file.toString(), "page");
      assertThat(run.status()).isEqualTo(1);
      assertThat(run.err()).contains("web page", "--format raw");
    }
    Run.good(home, "checkin", plain.toString(), "page", "--format", "raw");
  }

  @Test
  void acceptsADiskThatBeginsWithMarkup() throws IOException {
    Path disk = Files.writeString(home.resolve("disk"), "<html>" + "\0".repeat(4090));
    Run.good(home, "checkin", disk.toString(), "disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dos", "gpt", "none"})
  void storesATruncatedDiskAsACandidate(String table) throws Exception {
    byte[] noise = new byte[5 << 20];
    new Random(1).nextBytes(noise);
    Files.write(Files.createDirectory(home.resolve("tree")).resolve("noise"), noise);
    shell(
        table.equals("none")
            ? "mke2fs -q -t ext4 -d tree disk 9M"
            : "truncate -s 12M disk; printf 'label: "
                + table
                + "\\n2048,9M\\n' | sfdisk -q disk;"
                + " mke2fs -q -F -t ext4 -d tree -E offset=1048576 disk 9M");
    Path disk = home.resolve("disk");
    Run.good(home, "init");
    assertThat(Run.good(home, "checkin", disk.toString(), "a").err()).isEmpty();
    Path whole = Files.copy(disk, home.resolve("whole"));
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.setLength(4 << 20);
    }
    for (int time = 0; time < 2; time++) { // the second check-in finds the same bytes stored
      JsonNode result = Run.json(home, "checkin", disk.toString(), "a");
      assertThat(result.at("/warnings/0").asString())
          .contains(table.equals("none") ? "smaller than the file system" : "6.0 MiB of 10 MiB");
      assertThat(result.at("/understood/0/problem").asString()).startsWith("truncated");
    }
    assertThat(Run.good(home, "checkout", "a@2", "-").out()).isEqualTo(Files.readAllBytes(disk));
    try (LocalServices server = LocalServices.of(Libraries.open(home.resolve(".intarsia")));
        ClientCheckIn client =
            ClientCheckIn.begin(server.transfer(), home.resolve("client"), server.chunkSize())) {
      client.know(new ImageReference("a", 1), false);
      CheckInResult stored = client.checkIn(CheckInRequest.of(disk, "a"), null, Progress.none());
      assertThat(client.send(stored, Progress.none()).version()).isEqualTo(4);
    }
    assertThat(defaultVersion()).isOne();
    Run.good(home, "checkin", whole.toString(), "a");
    assertThat(defaultVersion()).isEqualTo(5);
  }

  private int defaultVersion() {
    return Run.json(home, "show", "a").get("version").asInt();
  }

  @ParameterizedTest
  @ValueSource(strings = {"dos", "gpt", "none"})
  void refreshStoresOnlyAPlausibleSuccessor(String table) throws Exception {
    shell(
        """
        disk() {
          truncate -s $2M $1
          [ TABLE = none ] || printf 'label: TABLE\\n2048,%sM\\n' $(($2 - 2)) | sfdisk -q $1
          mke2fs -q -F -t ext4 -E offset=OFFSET $1 $(($2 - 2))M
        }
        disk first 8; disk smaller 6; disk next 8
        head -c 3M next >half; gzip -k half; head -c 600 next >start; truncate -s 8M zeros
        qemu-img convert -O qcow2 half half.qcow2
        cp next damaged; debugfs -w -R 'zap_block -f /lost+found 0' 'damaged?offset=OFFSET'
        cp half padded; truncate -s 8M padded
        yes 'Down for maintenance' | head -c 4096 >text; echo '{"status": 503}' | xz >json.xz
        """
            .replace("TABLE", table)
            .replace("OFFSET", table.equals("none") ? "0" : "1048576"));
    try (Mirror mirror = new Mirror()) {
      Run.good(home, "checkin", mirror.put("/d", Files.readAllBytes(home.resolve("first"))), "a");
      String files = "half half.gz half.qcow2 start zeros text json.xz damaged";
      for (String file : (files + (table.equals("gpt") ? " padded" : "")).split(" ", -1)) {
        mirror.put("/d", Files.readAllBytes(home.resolve(file)));
        Run run = Run.at(home, "refresh", "a");
        assertThat(run.err()).as(file).contains("does not replace a@1");
        assertThat(run.status()).isEqualTo(1);
      }
      mirror.put("/d", Files.readAllBytes(home.resolve("smaller")));
      assertThat(Run.json(home, "refresh", "a").at("/0/version").asInt()).isEqualTo(2);
    }
  }

  private void shell(String script) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
  }
}
