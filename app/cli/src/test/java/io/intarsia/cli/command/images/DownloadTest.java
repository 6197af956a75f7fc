package io.intarsia.cli.command.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.CacheTag;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.cli.GapRuns;
import io.intarsia.cli.Mirror;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code checkin URL} and {@code refresh}. */
@Tag("slow")
class DownloadTest {
  @TempDir Path home;
  private final Mirror mirror = new Mirror();
  private final String url = mirror.put("/disk.img", disk(1));

  DownloadTest() throws IOException {}

  @AfterEach
  void stop() {
    mirror.close();
  }

  private static byte[] disk(int seed) {
    byte[] disk = new byte[65536];
    new Random(seed).nextBytes(disk);
    return disk;
  }

  private static String hash(String algorithm, int seed) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(disk(seed)));
  }

  private String publishChecksums(int seed) throws Exception {
    return mirror.put("/SUMS", (hash("SHA-512", seed) + "  disk.img\n").getBytes(UTF_8));
  }

  private void assertStored(String image, int seed) {
    assertThat(Run.good(home, "checkout", image, "-").out()).isEqualTo(disk(seed));
  }

  private String failure(String... words) {
    Run run = Run.at(home, words);
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    return run.err();
  }

  private String refresh(String name) {
    return Run.json(home, "refresh", name).get(0).get("status").asString();
  }

  /** Runs a command that reaches the mirror as a proxy, and thus under any host name. */
  private Run throughProxy(String insecure, String words) {
    String proxy = url.replace("/disk.img", "");
    return Run.in(
        Map.of("HOME", home.toString(), "http_proxy", proxy, "INTARSIA_INSECURE", insecure),
        false,
        words.split(" ", -1));
  }

  @Test
  void plainHttpNeedsAPinnedHashOrATrustedNetwork() throws Exception {
    publishChecksums(1);
    String checkIn = "checkin http://images.test/disk.img a";
    for (String options : List.of("", " --checksums http://images.test/SUMS")) {
      assertThat(throughProxy("", checkIn + options).err()).contains("could forge http://images");
    }
    assertThat(mirror.requests).isEmpty();

    Path list = Files.writeString(home.resolve("SUMS"), hash("SHA-256", 1) + "  disk.img\n");
    assertThat(throughProxy("", checkIn + " --checksums " + list).status()).isZero();
    assertThat(throughProxy("", checkIn + " --sha256 " + hash("SHA-256", 1)).status()).isZero();
    assertThat(throughProxy("1", checkIn).status()).isZero();

    mirror.put("/disk.img", disk(2));
    assertThat(throughProxy("", "refresh a").err()).contains("Downloads over http");
    assertStored("a", 1);
    assertThat(throughProxy("1", "refresh a").status()).isZero();
    assertStored("a", 2);
  }

  @Test
  void loopbackMayNotRedirectToPlainHttpElsewhere() {
    String redirecting = mirror.redirect("/any", "http://images.test/disk.img");
    assertThat(throughProxy("", "checkin " + redirecting + " a").err())
        .contains("insecure redirect");
    assertThat(mirror.requests).containsOnly("/any");
  }

  @Test
  void resumesAfterABrokenConnection() {
    mirror.limitBytes = 40000;
    Run.good(home, "checkin", url, "a");
    assertThat(mirror.requests).containsExactly("/disk.img", "/disk.img bytes=40000-");
    assertStored("a", 1);
    assertThat(home.resolve(".cache/intarsia/download").toFile().list())
        .containsExactly(CacheTag.NAME);
  }

  @Test
  void resumesInTheNextRunUnlessTheFileHasChanged() {
    for (int seed : new int[] {1, 2}) {
      mirror.limitBytes = 40000;
      mirror.rangeStatus = 403;
      failure("checkin", url, "a");
      mirror.limitBytes = Integer.MAX_VALUE;
      mirror.rangeStatus = 0;
      mirror.put("/disk.img", disk(seed));
      mirror.requests.clear();
      Run.good(home, "checkin", url, "a");
      assertThat(mirror.requests).startsWith("/disk.img bytes=40000-").hasSize(seed);
      assertStored("a", seed);
    }
  }

  @Test
  void resumesFromTheSameMirrorWhileItSendsData() {
    mirror.limitBytes = 30000;
    Run.good(home, "checkin", mirror.redirect("/any", url, mirror.put("/other", disk(1))), "a");
    assertThat(mirror.requests)
        .containsExactly("/any", "/disk.img", "/disk.img bytes=30000-", "/disk.img bytes=60000-");
    assertStored("a", 1);
  }

  @Test
  void resumesFromAnotherMirrorGivenAChecksum() throws Exception {
    mirror.limitBytes = 40000;
    mirror.servesOnce = true;
    String any = mirror.redirect("/any", url, mirror.put("/other", disk(1)));
    Run.good(home, "checkin", any, "a", "--sha512", "sha512:" + hash("SHA-512", 1));
    assertThat(mirror.requests).endsWith("/other bytes=40000-");
    assertStored("a", 1);
    assertThat(Run.good(home, "show", "a").text()).contains("SHA-512 against --sha512");
  }

  @Test
  void skipsDeadAndStaleMirrors() throws Exception {
    Mirror dead = new Mirror();
    dead.close();
    String stale = mirror.put("/stale/disk.img", disk(2));
    String any = mirror.redirect("/any/disk.img", dead.url("/a"), "/gone", stale, stale, url);
    String page = mirror.put("/page", "<html>".getBytes(UTF_8));
    String list = mirror.redirect("/any/SUMS", dead.url("/b"), "/gone", page, publishChecksums(1));
    Run.good(home, "checkin", any, "a", "--checksums", list);
    assertStored("a", 1);
  }

  @Test
  void retriesAStaleChecksumListWithoutDownloadingAgain() throws Exception {
    String stale = mirror.put("/stale", hash("SHA-512", 2).getBytes(UTF_8));
    Run.good(
        home,
        "checkin",
        url,
        "a",
        "--checksums",
        mirror.redirect("/any", stale, publishChecksums(1)));
    assertThat(mirror.requests).containsOnlyOnce("/disk.img");
  }

  @Test
  void honorsRetryAfterWithinLimits() throws Exception {
    mirror.busy.putAll(Map.of("/SUMS", "0", "/disk.img", "2"));
    assertThat(Run.good(home, "checkin", url, "a", "--checksums", publishChecksums(1)).err())
        .contains("HTTP 503; retrying in 2 s");
    for (String distant : List.of("3600", "Fri, 01 Jan 2100 00:00:00 GMT")) {
      mirror.busy.put("/disk.img", distant);
      assertThat(failure("checkin", url, "a")).contains("HTTP 503; try again in");
    }
  }

  @Test
  void acceptsADifferentFileNameInAPerFileChecksumList() throws Exception {
    byte[] list = (hash("SHA-256", 1) + "  disk-Build6.63.img\n").getBytes(UTF_8);
    Run.good(home, "checkin", url, "a", "--checksums", mirror.put("/disk.img.sha256", list));
    assertThat(failure("checkin", url, "a", "--checksums", mirror.put("/SUMS", list)))
        .contains("has no SHA-256");
  }

  @Test
  void reusesAVerifiedDownloadAfterAFailedCheckIn() throws Exception {
    failure("checkin", url, "a", "--sha256", hash("SHA-256", 1), "--format", "vmdk");
    Run.good(home, "checkin", url, "a", "--sha256", hash("SHA-256", 1));
    assertThat(mirror.requests).containsExactly("/disk.img");
  }

  @Test
  void sendsNetrcCredentialsOnlyWhenTheirHostAsks() throws IOException {
    mirror.requiresLogin = true;
    Path netrc = home.resolve(".netrc");
    Files.writeString(netrc, "machine example.org login a password b\ndefault login c password d");
    assertThat(failure("checkin", url, "a")).contains("401");
    Files.writeString(
        netrc, "machine 127.0.0.1\r\n login anna password \"s@cret\"\r\ndefault login c");
    Run.good(home, "checkin", url, "a");
    assertThat(mirror.requests)
        .containsExactly("/disk.img", "/disk.img", "/disk.img Basic YW5uYTpzQGNyZXQ=");
  }

  @Test
  void refreshDoesNotReplaceTheOwnersChanges() throws IOException {
    Run.good(home, "checkin", url, "a");
    Path edited = Files.write(home.resolve("edited"), disk(3));
    Run.good(home, "checkin", edited.toString(), "a");
    mirror.put("/disk.img", disk(2));
    assertThat(Run.good(home, "refresh", "a").err())
        .contains("a@3 was not made the default", "changes of a@2");
    assertThat(Run.json(home, "show", "a").get("version").asInt()).isEqualTo(2);
    Run.good(home, "checkin", edited.toString(), "a");
    assertThat(Run.json(home, "show", "a").get("version").asInt()).as("no pin").isEqualTo(4);
  }

  @Test
  void refreshDoesNotDowngrade() {
    String newer = mirror.put("/newer", disk(2));
    Run.good(home, "checkin", mirror.redirect("/any", url), "a");
    mirror.redirect("/any", newer);
    assertThat(refresh("a")).isEqualTo("updated");
    mirror.redirect("/any", url, newer);
    assertThat(refresh("a")).isEqualTo("unchanged");
    mirror.redirect("/any", url);
    assertThat(failure("refresh", "a")).contains("older release", "--force");

    mirror.modified = "Tue, 02 Jun 2020 00:00:00 GMT";
    Run.good(home, "checkin", url, "b");
    mirror.modified = "Mon, 01 Jun 2020 00:00:00 GMT";
    mirror.put("/disk.img", disk(3));
    assertThat(failure("refresh", "b")).contains("older release", "2020-06-01", "2020-06-02");
    Run.good(home, "refresh", "b", "--force");
    assertStored("b", 3);
  }

  @Test
  void doesNotResumeWithAWeakEtag() {
    mirror.hasWeakTags = true;
    mirror.modified = "Mon, 01 Jun 2020 00:00:00 GMT";
    mirror.limitBytes = 40000;
    mirror.servesOnce = true;
    failure("checkin", url, "a");
    mirror.limitBytes = Integer.MAX_VALUE;
    mirror.put("/disk.img", disk(2));
    Run.good(home, "checkin", url, "a");
    assertThat(mirror.requests).containsOnly("/disk.img");
    assertStored("a", 2);
  }

  @Test
  void ignoresAFutureLastModifiedTime() {
    mirror.modified = "Fri, 01 Jan 2100 00:00:00 GMT";
    Run.good(home, "checkin", url, "a");
    mirror.modified = "Mon, 01 Jun 2020 00:00:00 GMT";
    mirror.put("/disk.img", disk(2));
    assertThat(refresh("a")).isEqualTo("updated");
  }

  @Test
  void downloadsATouchedButUnchangedFileOnlyOnce() {
    Run.good(home, "checkin", mirror.redirect("/any", url), "a");
    mirror.redirect("/any", mirror.put("/touched", disk(1)));
    assertThat(refresh("a")).isEqualTo("unchanged");
    mirror.limitBytes = 40000; // a download would need a second request
    mirror.requests.clear();
    assertThat(refresh("a")).isEqualTo("unchanged");
    assertThat(mirror.requests).containsExactly("/any", "/touched");
  }

  @Test
  void redactsSecretLinksButRefreshesFromTheRightOne() {
    String first = "/files/link-" + "ab".repeat(20) + "/disk.img";
    Run.good(home, "checkin", mirror.put(first, disk(1)), "a");
    Run.good(home, "checkin", mirror.put(first.replace("ab", "cd"), disk(2)), "b");
    assertThat(Run.good(home, "show", "a").text()).contains("/files/link-.../disk.img");
    mirror.put(first, disk(3));
    assertThat(refresh("a")).isEqualTo("updated");
    assertStored("a", 3);
  }

  /** Sends no Content-Length, and truncates the first response halfway. */
  private static void serveWithoutLength(ServerSocket server, boolean hasRanges) {
    for (int length = 32768; !server.isClosed(); length = 65536) {
      try (Socket client = server.accept()) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        List<String> request = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        boolean isProbe = hasRanges && request.contains("Range: bytes=0-0");
        String status = isProbe ? "206 Partial\r\nContent-Range: bytes 0-0/65536" : "200 OK";
        client
            .getOutputStream()
            .write(("HTTP/1.0 " + status + "\r\nETag: \"1\"\r\n\r\n").getBytes(UTF_8));
        client.getOutputStream().write(disk(1), 0, isProbe ? 1 : length);
      } catch (IOException e) {
        // the client has hung up, or the test is over
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void handlesTruncationWithoutContentLength(boolean hasRanges) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(() -> serveWithoutLength(server, hasRanges));
      Run run = Run.good(home, "checkin", "http://127.0.0.1:" + server.getLocalPort() + "/d", "a");
      assertThat(run.err().contains("may be incomplete")).isEqualTo(!hasRanges);
      assertThat(refresh("a")).isEqualTo(hasRanges ? "unchanged" : "updated");
      assertStored("a", 1);
    }
  }

  @Test
  void decodesOrReportsAnUnrequestedContentEncoding() throws Exception {
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(list)) {
      out.write(hash("SHA-256", 2).getBytes(UTF_8));
    }
    mirror.encoding = "gzip";
    assertThat(failure("checkin", url, "a", "--checksums", mirror.put("/SUMS", list.toByteArray())))
        .contains(hash("SHA-256", 2), "Content-Encoding: gzip");
    mirror.encoding = "br";
    assertThat(failure("checkin", url, "a")).contains("Content-Encoding br");
  }

  @Test
  void failuresStoreNothing() throws Exception {
    assertThat(failure("checkin", url, "a", "--sha256", hash("SHA-256", 2)))
        .contains("checksum mismatch");
    assertThat(failure("checkin", url, "a", "--checksums", publishChecksums(2)))
        .contains("checksum mismatch");
    assertThat(failure("checkin", url, "a", "--checksums", url)).contains("is not UTF-8 text");
    assertThat(failure("checkin", mirror.url("/gone"), "a")).contains("404");
    assertThat(failure("checkin", mirror.redirect("/loop", "/loop"), "a"))
        .contains("redirects more");
    String page = mirror.put("/page", "<!DOCTYPE html><html>Sign in</html>".getBytes(UTF_8));
    assertThat(failure("checkin", page, "a")).contains(page).doesNotContain(".cache");
    assertThat(failure("checkin", mirror.put("/json", "{\"error\": 1}".getBytes(UTF_8)), "a"))
        .contains("is text");
    assertThat(Run.json(home, "list")).isEmpty();
    assertThat(home.resolve(".cache/intarsia/download").toFile().list())
        .containsExactly(CacheTag.NAME);
  }

  @Test
  void refreshRepeatsVerificationAndOptions() throws Exception {
    Run.good(home, "checkin", url, "old", "--checksums", publishChecksums(1), "--keep-file");
    Run.good(home, "rename", "old", "a");
    mirror.requests.clear();
    assertThat(refresh("a")).isEqualTo("unchanged");
    assertThat(mirror.requests).containsExactly("/SUMS");
    publishChecksums(2);
    assertThat(failure("refresh", "--all")).contains("checksum mismatch");
    mirror.put("/disk.img", disk(2));
    assertThat(refresh("a")).isEqualTo("updated");
    JsonNode shown = Run.json(home, "show", "a@2");
    assertThat(shown.at("/source/checksum").asString()).isEqualTo(hash("SHA-512", 2));
    assertThat(shown.at("/source/verified").asBoolean()).isTrue();
    assertThat(shown.at("/file/sha256").asString()).isEqualTo(hash("SHA-256", 2));
  }

  @Test
  void sendsCredentialsOnlyToTheirServerAndRedactsThem() throws Exception {
    try (Mirror other = new Mirror()) {
      mirror.redirect("/second", other.put("/disk.img", disk(1)));
      String secret =
          mirror.redirect("/first", "second").replace("//", "//anna:s%40cret@") + "?key=s3cret";
      Run.good(home, "checkin", secret, "a");
      assertThat(refresh("a")).isEqualTo("unchanged");
      other.put("/disk.img", disk(2));
      assertThat(refresh("a")).isEqualTo("updated");
      assertThat(mirror.requests).allMatch(each -> each.endsWith(" Basic YW5uYTpzQGNyZXQ="));
      assertThat(other.requests).containsOnly("/disk.img");
      assertThat(Run.good(home, "show", "a").text())
          .contains(mirror.url("/first?***"))
          .doesNotContain("cret");
      assertThat(failure("checkin", secret.replace("first", "gone"), "a")).doesNotContain("cret");
    }
  }

  @Test
  void refreshFollowsOnlySourcesThatTheUserChose() throws IOException {
    Map<String, String> other =
        Map.of(
            "HOME",
            home.resolve("other").toString(),
            "INTARSIA_STORE",
            home.resolve(".intarsia").toString());
    assertThat(Run.in(other, false, "checkin", url, "a").status()).isZero();
    mirror.put("/disk.img", disk(2));
    mirror.requests.clear();
    assertThat(failure("refresh", "a")).contains("--trust");
    Run skipping = Run.at(home, "--json", "refresh", "--all");
    assertThat(skipping.status()).isEqualTo(5);
    assertThat(skipping.err()).contains("skipped", "--allow-incomplete=a:upstream");
    List<Gap> gaps = GapRuns.gapsOf(skipping);
    assertThat(gaps).extracting(Gap::kind).containsExactly(GapKind.UPSTREAM);
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor server = new PageVisitor(library, Principal.ofProcess())) {
      for (Object store : List.of(home.resolve(".intarsia"), server.url())) {
        GapRuns.assertOpenUntilAccepted(gaps, home, "--store=" + store, "refresh", "--all");
      }
    }
    assertThat(mirror.requests).isEmpty();
    Run.good(home, "refresh", "a", "--trust");
    assertStored("a", 2);
    assertThat(refresh("a")).isEqualTo("unchanged");
  }
}
