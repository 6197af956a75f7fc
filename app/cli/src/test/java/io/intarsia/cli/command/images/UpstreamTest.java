package io.intarsia.cli.command.images;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Mirror;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code checkin --upstream} and {@code upstreams}. No test may download a built-in entry. */
class UpstreamTest {
  @TempDir Path home;
  private final Mirror mirror = new Mirror();

  UpstreamTest() throws IOException {}

  @BeforeEach
  void createConfigDirectory() throws IOException {
    Files.createDirectories(userFile().getParent());
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  private Path userFile() {
    return home.resolve(".config/intarsia/upstreams.toml");
  }

  private static byte[] disk(int seed) {
    byte[] disk = new byte[65536];
    new Random(seed).nextBytes(disk);
    return disk;
  }

  /** Publishes a disk, and returns an entry for it. */
  private String publish(String name, String directory, int seed) throws Exception {
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(disk(seed)));
    Path list = Files.writeString(home.resolve(directory + ".sums"), hash + "  disk.img\n");
    return "[%s]\nurl = \"%s\"\nchecksums = \"%s\"\n"
        .formatted(name, mirror.put("/" + directory + "/disk.img", disk(seed)), list);
  }

  private void assertStored(String image, int seed) {
    assertThat(Run.good(home, "checkout", image, "-").out()).isEqualTo(disk(seed));
  }

  private String failure(int status, String... words) {
    Run run = Run.at(home, words);
    assertThat(run.status()).as(run.err()).isEqualTo(status);
    return run.err();
  }

  private String refresh(String... words) {
    return Run.json(home, words).get(0).get("status").asString();
  }

  @Test
  void refreshFollowsTheEntry() throws Exception {
    Files.writeString(userFile(), publish("test-1.0", "old", 1));
    Run.good(home, "checkin", "--upstream", "test-1.0");
    assertStored("test-1.0", 1);
    assertThat(refresh("refresh", "test-1.0")).isEqualTo("unchanged");

    Files.writeString(userFile(), publish("test-1.0", "moved", 1));
    assertThat(refresh("refresh", "test-1.0")).isEqualTo("unchanged");
    for (int seed : new int[] {2, 3}) {
      publish("test-1.0", "moved", seed);
      assertThat(refresh("refresh", "--all")).isEqualTo("updated");
      assertStored("test-1.0", seed);
    }
    JsonNode source = Run.json(home, "show", "test-1.0").get("source");
    assertThat(source.get("upstream").asString()).isEqualTo("test-1.0");
    assertThat(source.get("url").asString()).isEqualTo(mirror.url("/moved/disk.img"));

    Files.delete(userFile());
    assertThat(failure(1, "refresh", "test-1.0")).contains("not in 'intarsia upstreams'");
  }

  @Test
  void refreshDoesNotDropASignatureCheck() throws Exception {
    String entry = publish("test", "a", 1);
    String sign =
        """
        set -e
        export GNUPGHOME=$1/gnupg
        mkdir -m 700 "$GNUPGHOME"
        trap 'gpgconf --kill gpg-agent' EXIT
        gpg -q --batch --passphrase '' --quick-generate-key test@example.org ed25519
        gpg -q --batch --detach-sign "$1/a.sums"
        gpg --export >"$1/keys.gpg"
        """;
    HostProgram.run(List.of("sh", "-c", sign, "sh", home.toString()));
    Files.writeString(userFile(), entry + "keyring = '" + home + "/keys.gpg'\n");
    Run.good(home, "checkin", "--upstream", "test");

    Files.writeString(userFile(), publish("test", "a", 2));
    assertThat(failure(1, "refresh", "test", "--force")).contains("no longer has a keyring");
    assertStored("test", 1);
    Run.good(home, "checkin", "--upstream", "test");
    assertThat(refresh("refresh", "test")).isEqualTo("unchanged");
  }

  @Test
  void anotherHostMustTrustTheNameAndUsesItsOwnEntry() throws Exception {
    Files.writeString(userFile(), publish("test", "here", 1).replace(".img\"", ".img?token\""));
    Run.good(home, "checkin", "web", "--upstream", "test");
    Files.move(userFile().resolveSibling("sources"), home.resolve("forgotten"));
    Files.writeString(userFile(), publish("test", "there", 2));
    assertThat(failure(1, "refresh", "web")).contains("refresh web --trust");
    Run.good(home, "refresh", "web", "--trust");
    assertStored("web", 2);
  }

  @Test
  void storesNothingIfVerificationFails() throws Exception {
    Files.writeString(userFile(), publish("test", "a", 1));
    mirror.put("/a/disk.img", disk(2));
    assertThat(failure(1, "checkin", "--upstream", "test")).contains("checksum mismatch");
    Files.delete(home.resolve("a.sums"));
    assertThat(failure(1, "checkin", "--upstream", "test")).contains("a.sums");
    assertThat(Run.json(home, "list")).isEmpty();
  }

  @Test
  void prefersUserThenHostThenBuiltInEntries() throws Exception {
    Path hostFile = home.resolve("upstreams.toml");
    Files.writeString(hostFile, publish("arch", "host", 1) + publish("debian-13", "host", 1));
    Files.writeString(userFile(), publish("arch", "user", 2).replace("//", "//me:secret@"));
    Map<String, String> environment =
        Map.of("HOME", home.toString(), "INTARSIA_HOST_CONFIG", home + "/config.toml");
    assertThat(Run.in(environment, false, "upstreams").text())
        .containsPattern("(?m)^arch .* \\Q" + userFile() + "\\E$")
        .containsPattern("(?m)^debian-13 .* \\Q" + hostFile + "\\E$")
        .containsPattern("(?m)^debian-12 .* checksum over https +built-in list$");
    for (String option : List.of("--verbose", "--json")) {
      assertThat(Run.in(environment, false, "upstreams", option).text())
          .contains(mirror.url("/user/disk.img"))
          .doesNotContain("secret");
    }
  }

  @Test
  void acceptsCommonLineEndingsAndWhitespaceButNotUtf16() throws Exception {
    String clean = "# caf\u00e9\n" + publish("test", "a", 1);
    Files.writeString(userFile(), clean);
    JsonNode expected = Run.json(home, "upstreams");
    String windows = "\uFEFF" + clean.replace("\n", " \r\n");
    for (byte[] saved :
        List.of(
            windows.getBytes(UTF_8),
            clean.strip().getBytes(ISO_8859_1),
            clean.replace(" = ", "\u00a0= ").replace("\"\n", " \"\n").getBytes(UTF_8))) {
      Files.write(userFile(), saved);
      assertThat(Run.json(home, "upstreams")).isEqualTo(expected);
    }
    Files.write(userFile(), windows.getBytes(UTF_16LE));
    assertThat(failure(1, "upstreams")).contains(userFile() + " is not UTF-8 text");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          url = 'https://h/a'                                   | 1: expected a table header
          [a];url = https://me:secret@h/a                       | 2: invalid TOML
          [a];[a]                                               | 2: invalid TOML
          ;[a.1];url = 'https://h/a'                            | 2: [a.1] must set both url and checksums
          [a];url = 'h/secret'                                  | 2: url must be a URL
          [a];url = 1                                           | 2: url must be text
          [a];url = 'https://h/a';checksums = 'SUMS'            | 3: checksums must be a URL
          [a];url = 'https://h/a';checksums = 'HTTP://h/SUMS'   | 3: checksums from an http URL
          [a];url = 'https://h/a';checksums = '/s';keyring = 'http://h/k' | 4: keyring must be an https URL
          [a];url = 'https://h/a';checksums = '/s';keyrnig = '/k'         | 4: unknown key 'keyrnig'
          ['a b']                                               | 1: invalid image name
          """)
  void errorsNameTheFileAndLine(String lines, String message) throws IOException {
    Files.writeString(userFile(), lines.replace(';', '\n'));
    assertThat(failure(1, "upstreams"))
        .contains(userFile() + ", line " + message)
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          debain-13    | 'debian-13'
          Ubuntu:24.04 | 'ubuntu-24.04'
          archlinux    | 'arch'
          centos       | 'centos-stream-10' or 'centos-stream-9'
          """)
  void suggestsNames(String typed, String suggestion) {
    assertThat(failure(1, "checkin", "--upstream", typed))
        .contains("did you mean " + suggestion + "?");
    assertThat(home.resolve(".intarsia")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1 | run debian-13                | run 'intarsia checkin --upstream debian-13'
          1 | ls rocky-9@2:/etc            | run 'intarsia checkin --upstream rocky-9'
          1 | run debian                   | 'intarsia upstreams' lists
          2 | checkin debian-13            | run 'intarsia checkin --upstream debian-13'
          1 | checkin debian-13 deb        | run 'intarsia checkin --upstream debian-13 deb'
          2 | checkin ubuntu               | use --upstream
          1 | checkin --upstream Fedora-43 | no stable URL
          1 | checkin --upstream haiku     | 'intarsia checkin URL NAME
          """)
  void suggestsDownloadingWithOrWithoutAStore(int status, String words, String hint) {
    assertThat(failure(status, words.split(" ", -1))).contains(hint).hasLineCount(1);
    Run.good(home, "init");
    assertThat(failure(status, words.split(" ", -1))).contains(hint).hasLineCount(1);
  }

  @Test
  void aDownloadThatTheUserChecksInIsReleased() throws Exception {
    Files.writeString(userFile(), publish("one", "one", 1));
    Run.good(home, "checkin", Files.write(home.resolve("disk"), disk(3)).toString(), "a");
    Run.good(home, "checkin", "--upstream", "one", "a");
    assertThat(Run.json(home, "show", "a").get("version").asInt()).isEqualTo(2);
  }

  @Test
  void pagesShowTheSourceThatRefreshFollows() throws Exception {
    Files.writeString(userFile(), publish("one", "one", 1));
    Run.good(home, "checkin", "--upstream", "one", "a");
    Run.good(home, "checkin", Files.write(home.resolve("disk"), disk(2)).toString(), "a");
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor admin = new PageVisitor(library, new Principal("boss.test", Set.of(), true))) {
      assertThat(admin.text("/images")).contains("follows upstream one", "refresh --all", " run a");
      assertThat(admin.text("/images/a")).contains("follows upstream one", " refresh a", " run a");

      Run.good(home, "checkin", mirror.url("/one/disk.img"), "a");
      assertThat(admin.text("/images")).contains("follows a URL").doesNotContain("upstream one");
    }
  }

  @Test
  void refusesASecondSource() {
    assertThat(failure(2, "checkin", "--upstream", "x", "disk.raw", "a")).contains("replaces FILE");
    assertThat(failure(2, "checkin", "--upstream", "x", "./disk.raw")).contains("replaces FILE");
    assertThat(failure(2, "checkin", "--upstream", "x", "--checksums", "/s"))
        .contains("cannot be used with");
  }
}
