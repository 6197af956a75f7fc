package io.intarsia.cli.command.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.frame.Anchor;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands on an encrypted store. */
@Tag("slow")
class EncryptionTest {
  private static final int CHUNK = 64 << 10;
  private static final String MARKER = "The quick brown marker jumps over the lazy plain text.";

  @TempDir Path home;

  private Path key;
  private Path image;
  private byte[] disk;

  @BeforeEach
  void prepare() throws IOException {
    key = home.resolve("my.key");
    Files.write(key, TestKeys.hexadecimal(1));
    disk = new byte[8 * CHUNK];
    new Random(2).nextBytes(disk);
    System.arraycopy(MARKER.getBytes(US_ASCII), 0, disk, 3 * CHUNK + 100, MARKER.length());
    image = home.resolve("disk.raw");
    Files.write(image, disk);
  }

  private JsonNode init() {
    return Run.json(home, "--key-file", key.toString(), "init", "--encrypt");
  }

  @Test
  void refusesABlankKeyBeforeItCreatesAnything() throws IOException {
    Path blank = Files.writeString(home.resolve("blank"), " \n");
    assertThat(runWithKey(blank, "init", "--encrypt").err()).contains("the new key is blank");
    assertThat(home.resolve(".intarsia")).doesNotExist();
    init();
    assertThat(runWithKey(key, "key", "add", "--new-key-file", blank.toString()).err())
        .contains("the new key is blank");
  }

  /** Like ssh, this key command reads whatever input it gets. */
  @Test
  void aKeyCommandDoesNotConsumeTheDiskOnStandardInput() throws Exception {
    init();
    ProcessBuilder checkIn =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "--enable-native-access=ALL-UNNAMED",
            "io.intarsia.cli.Main",
            "--store=.intarsia",
            "checkin",
            "-",
            "piped");
    checkIn.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    checkIn.environment().put("INTARSIA_KEY_COMMAND", "head -c 4096 >/dev/null; cat my.key");
    checkIn.directory(home.toFile()).redirectInput(image.toFile()).redirectErrorStream(true);
    Process process = checkIn.start();
    String output = process.inputReader(UTF_8).readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
    assertRoundTrip("piped");
  }

  @Test
  void theKeyIsNotStoredAsTheDiskOnStandardInput() {
    init();
    Run run = runWithKey(Path.of("/dev/stdin"), "checkin", "-", "piped");
    assertThat(run.status()).isEqualTo(2);
    assertThat(run.err()).contains("both the key and the disk");
  }

  @Test
  void keyFilesMayHaveNamesOfCommands() {
    init();
    assertThat(Run.at(home, "--key-file", "key", "key", "list").err())
        .contains("key: no such file or directory");
  }

  private Run runWithKey(Path keyFile, String... words) {
    String[] all = new String[words.length + 2];
    all[0] = "--key-file";
    all[1] = keyFile.toString();
    System.arraycopy(words, 0, all, 2, words.length);
    return Run.at(home, all);
  }

  private Run runSuccessfully(String... words) {
    Run run = runWithKey(key, words);
    assertThat(run.status()).as(String.join(" ", words) + ": " + run.err()).isZero();
    return run;
  }

  @Test
  void aPlainStoreTakesCopiesOnlyByItsOwnSetting() {
    init();
    runSuccessfully("checkin", image.toString(), "secret");
    String plain = home + "/plain";
    Run.good(home, "--store", plain, "init");
    String[] pull = {
      "--store", plain, "pull", "secret", home + "/.intarsia", "--from-key-file", key.toString()
    };
    for (Run run : List.of(runWithKey(key, "push", "--all", plain), Run.at(home, pull))) {
      assertThat(run.status()).isEqualTo(1);
      assertThat(run.err()).contains("config accept.decrypted on");
    }
    assertThat(Run.json(home, "--store", plain, "list")).isEmpty();

    Run.good(home, "--store", plain, "config", "accept.decrypted", "on");
    runSuccessfully("push", "secret", plain);
  }

  private void assertRoundTrip(String version) throws IOException {
    Path out = home.resolve("out.raw");
    runSuccessfully("checkout", version, out.toString());
    assertThat(Files.readAllBytes(out)).isEqualTo(disk);
    Files.delete(out);
  }

  @Test
  void commandsWorkAndDisksRoundTrip() throws IOException {
    assertThat(init().get("encrypted").asBoolean()).isTrue();
    runSuccessfully("checkin", image.toString(), "secretname", "--message", "secretmessage");
    disk[5] ^= 1;
    Files.write(image, disk);
    runSuccessfully("checkin", image.toString(), "secretname");
    assertRoundTrip("secretname@2");
    assertThat(runSuccessfully("list").text()).contains("secretname");
    assertThat(runSuccessfully("versions", "secretname").text()).contains("secretmessage");
    runSuccessfully("show", "secretname");
    String digest = runSuccessfully("digest", "secretname").text();
    assertThat(digest).contains(Fingerprint.ofChunk(disk, 0, disk.length).toHex());
    runSuccessfully("stats");
    runSuccessfully("provenance", "secretname");
    runSuccessfully("compare", "secretname@1", "secretname@2");
    runSuccessfully("reindex", "secretname");
    runSuccessfully("rename", "secretname", "another");
    runSuccessfully("remove", "another@1", "--purge");
    runSuccessfully("gc");
    runSuccessfully("rebuild", "index");
    runSuccessfully("rebuild", "catalog");
    assertThat(runSuccessfully("list").text()).contains("another").doesNotContain("secretname");
    assertThat(runSuccessfully("verify").text()).doesNotContain("damaged");
    assertRoundTrip("another");
  }

  @Test
  void reportsAMissingOrWrongKeyInOneLine() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    Path wrong = home.resolve("wrong.key");
    Files.write(wrong, TestKeys.hexadecimal(2));
    for (String[] words :
        List.of(
            new String[] {"list"},
            new String[] {"verify"},
            new String[] {"gc"},
            new String[] {"rebuild", "index"},
            new String[] {"rebuild", "catalog"},
            new String[] {"checkout", "disk", home.resolve("none.raw").toString()},
            new String[] {"checkin", image.toString(), "disk"})) {
      Run none = Run.at(home, words);
      assertThat(none.status()).as(words[0]).isEqualTo(1);
      assertThat(none.err()).contains("--key-file", "INTARSIA_KEY_COMMAND").containsOnlyOnce("\n");
      Run other = runWithKey(wrong, words);
      assertThat(other.status()).as(words[0]).isEqualTo(1);
      assertThat(other.err()).contains("wrong passphrase or key").containsOnlyOnce("\n");
    }
  }

  @Test
  void rejectsAKeyForAnUnencryptedStore() {
    Run.good(home, "init");
    Run run = runWithKey(key, "list");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("not encrypted");
    assertThat(runWithKey(key, "key", "list").status()).isEqualTo(1);
    assertThat(Run.at(home, "key", "list").err()).contains("not encrypted");
    Path elsewhere = home.resolve("elsewhere");
    assertThat(runWithKey(key, "--store", elsewhere.toString(), "init").status()).isEqualTo(1);
    assertThat(elsewhere).doesNotExist();
  }

  @Test
  void addsAndRemovesKeysButKeepsTheLast() throws IOException {
    String recovery = init().get("recoveryKey").asString();
    runSuccessfully("checkin", image.toString(), "disk");
    Path passphrase = home.resolve("passphrase");
    Files.writeString(passphrase, "correct horse battery staple\n");
    runSuccessfully("key", "add", "--new-key-file", passphrase.toString());
    assertThat(runWithKey(passphrase, "list").text()).contains("disk");
    Path recoveryKeyFile = home.resolve("recovery");
    Files.writeString(recoveryKeyFile, recovery + "\n");
    assertThat(runWithKey(recoveryKeyFile, "list").text()).contains("disk");
    assertThat(runSuccessfully("key", "list").text().lines()).hasSize(3);
    assertThat(runWithKey(recoveryKeyFile, "key", "remove", "1").status()).isZero();
    assertThat(runWithKey(key, "list").err()).contains("wrong passphrase or key");
    assertThat(runWithKey(recoveryKeyFile, "key", "remove", "3").status()).isZero();
    Run last = runWithKey(recoveryKeyFile, "key", "remove", "2");
    assertThat(last.status()).isEqualTo(1);
    assertThat(last.err()).contains("last");
    assertThat(runWithKey(recoveryKeyFile, "key", "remove").status()).isEqualTo(2);
  }

  @Test
  void aRemovedKeyWithAnOldKeyFileReadsNothingNew() throws IOException {
    Path recovery =
        Files.writeString(home.resolve("recovery"), init().get("recoveryKey").asString());
    Path store = home.resolve(".intarsia");
    byte[] oldKeys = Files.readAllBytes(store.resolve("keys"));
    JsonNode removed = Run.json(home, "--key-file", key.toString(), "key", "remove", "1");
    assertThat(removed.get("dataKey").asInt()).isEqualTo(2);
    assertThat(runWithKey(recovery, "checkin", image.toString(), "disk").status()).isZero();

    Files.write(store.resolve("keys"), oldKeys);
    Files.write(store.resolve("keys.copy"), oldKeys);
    assertThat(runWithKey(key, "checkout", "disk", "-").status()).isNotZero();
  }

  @Test
  void rotationKeepsDataReadableAndReencryptionReplacesOldKeys() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    runSuccessfully("key", "rotate");
    assertThat(home.resolve(".intarsia/catalog.db")).doesNotExist();
    disk[7] ^= 1;
    Files.write(image, disk);
    runSuccessfully("checkin", image.toString(), "disk");
    assertRoundTrip("disk");
    JsonNode done = Run.json(home, "--key-file", key.toString(), "key", "rotate", "--reencrypt");
    assertThat(done.get("dataKey").asInt()).isEqualTo(3);
    assertThat(done.get("reencryptedBytes").asLong()).isGreaterThan(disk.length);
    JsonNode resumed =
        Run.json(home, "--key-file", key.toString(), "key", "rotate", "--reencrypt", "--resume");
    assertThat(resumed.get("dataKey").asInt()).isEqualTo(3);
    assertThat(resumed.get("reencryptedBytes").asLong()).isZero();
    assertRoundTrip("disk");
    assertThat(runSuccessfully("verify").status()).isZero();
    for (Path file : files()) {
      byte[] bytes = Files.readAllBytes(file);
      if (new String(bytes, 0, Math.min(8, bytes.length), ISO_8859_1).equals("INTSEAL\n")) {
        assertThat(bytes[12]).as(file.toString()).isEqualTo((byte) 3);
      }
    }
  }

  @Test
  void resumeRotatesAfterARemovalAndNamesMirrorsUntilTheyAreUpdated() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    String mirror = home.resolve("offsite").toString();
    runSuccessfully("mirror", mirror);
    runSuccessfully("key", "remove", "2");
    String[] resume = {"--key-file", key.toString(), "key", "rotate", "--reencrypt", "--resume"};
    for (int i = 0; i < 2; i++) {
      JsonNode done = Run.json(home, resume);
      assertThat(done.get("dataKey").asInt()).isEqualTo(2);
      assertThat(done.get("outdatedMirrors").toString()).contains(mirror);
    }
    runSuccessfully("mirror", mirror);
    assertThat(Run.json(home, resume).get("outdatedMirrors")).isEmpty();
  }

  /** Simulates a crash between writing the two key files, and then corruption of each. */
  @Test
  void updatesAStaleKeysCopyAndRepairsEachFileFromTheOther() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    Path keys = home.resolve(".intarsia/keys");
    Path copy = home.resolve(".intarsia/keys.copy");
    byte[] before = Files.readAllBytes(keys);
    runSuccessfully("key", "rotate");
    byte[] after = Files.readAllBytes(keys);
    Files.write(copy, before);
    assertThat(runSuccessfully("verify").text()).doesNotContain("keys");
    runSuccessfully("gc");
    assertThat(copy).hasBinaryContent(after);
    for (Path damaged : List.of(keys, copy)) {
      byte[] bytes = after.clone();
      bytes[100] ^= 1;
      Files.write(damaged, bytes);
      Run verify = runWithKey(key, "verify");
      assertThat(verify.status()).isEqualTo(3);
      assertThat(verify.text()).contains(damaged.getFileName().toString());
      assertThat(runSuccessfully("repair").text())
          .contains("was damaged or outdated and has been restored from its copy");
      assertThat(damaged).hasBinaryContent(after);
      assertThat(runSuccessfully("verify").status()).isZero();
    }
    assertRoundTrip("disk");
  }

  /** Simulates the old key's catalog being deleted while it is being opened. */
  @Test
  void switchesToTheNewCatalogAfterAConcurrentKeyRotation() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    Path store = home.resolve(".intarsia");
    try (Library library = Libraries.open(store, () -> Secret.of(Files.readAllBytes(key)))) {
      assertThat(library.settings()).isNotNull();
      runSuccessfully("key", "rotate");
      Files.createDirectory(store.resolve("catalog.db"));
      assertThat(library.list()).hasSize(1);
    }
  }

  @Test
  void initSucceedsAfterAnInterruptedEncryptedInit() throws IOException {
    init();
    FileTrees.delete(home.resolve(".local")); // only a complete store is remembered
    Files.delete(home.resolve(".intarsia/store"));
    Files.delete(home.resolve(".intarsia/store.copy"));
    Run.good(home, "init");
    Run.good(home, "checkin", image.toString(), "disk");
    assertThat(Run.good(home, "verify").status()).isZero();
    assertThat(home.resolve(".intarsia/keys")).doesNotExist();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(home.resolve(".intarsia"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Covers the data, hashes that anyone could compute from it, and names. */
  @Test
  void leaksNoPlaintextIntoStoreFiles() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "secretname", "--message", "secretmessage");
    runSuccessfully("digest", "secretname");
    String user = System.getProperty("user.name");
    List<byte[]> secrets =
        new java.util.ArrayList<>(
            List.of(
                MARKER.getBytes(US_ASCII),
                "secretname".getBytes(UTF_8),
                "secretmessage".getBytes(UTF_8),
                ("\t" + user).getBytes(UTF_8),
                "INTPACK".getBytes(US_ASCII)));
    for (int at = 0; at < disk.length; at += CHUNK) {
      Fingerprint chunk = Fingerprint.ofChunk(disk, at, CHUNK);
      secrets.add(chunk.toBytes());
      secrets.add(chunk.toHex().getBytes(US_ASCII));
      secrets.add(chunk.complement().toBytes());
      secrets.add(
          ByteBuffer.allocate(8)
              .order(ByteOrder.LITTLE_ENDIAN)
              .putLong(Anchor.isOf(disk, at, CHUNK) ? Anchor.ofBlock(disk, at) : Anchor.NONE)
              .array());
    }
    Fingerprint whole = Fingerprint.ofChunk(disk, 0, disk.length);
    secrets.add(whole.toBytes());
    secrets.add(whole.toHex().getBytes(US_ASCII));
    for (Path file : files()) {
      String bytes = new String(Files.readAllBytes(file), ISO_8859_1);
      for (byte[] secret : secrets) {
        assertThat(bytes.contains(new String(secret, ISO_8859_1)))
            .as(file + " has " + new String(secret, ISO_8859_1))
            .isFalse();
      }
      assertThat(file.toString()).doesNotContain("secret");
    }
  }

  /** A truncated or modified store file is reported, and never yields wrong bytes. */
  @Test
  void detectsCorruptionOfAnyFile() throws IOException {
    init();
    runSuccessfully("checkin", image.toString(), "disk");
    Random random = new Random(3);
    for (Path file : files()) {
      String name = home.resolve(".intarsia").relativize(file).toString();
      byte[] bytes = Files.readAllBytes(file);
      if (bytes.length == 0 || name.matches("reserve|catalog.*|service/usage.json")) {
        continue;
      }
      for (int round = 0; round < 3; round++) {
        byte[] bad =
            round == 2
                ? java.util.Arrays.copyOf(bytes, random.nextInt(bytes.length))
                : bytes.clone();
        if (round < 2) {
          int at = random.nextInt(bytes.length);
          bad[at] ^= (byte) (1 << random.nextInt(8));
        }
        Files.write(file, bad);
        Run verify = runWithKey(key, "verify");
        if (name.startsWith("heal/")) {
          assertThat(verify.text()).as(name).contains("no usable parity data"); // nothing is lost
        } else if (name.equals("locks/records.last")) {
          assertThat(verify.status()).as(name).isZero(); // a cache that is ignored if damaged
        } else {
          assertThat(verify.status()).as(name + " " + verify.err() + verify.text()).isBetween(1, 3);
        }
        Path out = home.resolve("out.raw");
        Run checkout = runWithKey(key, "checkout", "disk", out.toString());
        if (checkout.status() == 0) {
          assertThat(Files.readAllBytes(out)).as(name).isEqualTo(disk);
          Files.delete(out);
        } else {
          assertThat(checkout.err()).as(name).doesNotContain("internal error");
        }
        Files.write(file, bytes);
      }
    }
    assertThat(runWithKey(key, "verify").status()).isZero();
  }
}
