package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stores that release 0.1.0 wrote, plain and encrypted. Both hold {@code web@1} and {@code web@2},
 * an ext4 disk before and after a file was deleted. The plain one has a removed version, a changed
 * setting and a locked image too.
 */
@Tag("slow")
class ReleasedStoreTest {
  private static final String FIRST_SHA256 =
      "946eac9657f7a41720d6804e73e5206d6c1d35a4970afd8e8d494acd4b2036d3";
  private static final String SECOND_SHA256 =
      "9838e8678fdd5cd0b4a8b1fa6a01b3cc7ef4a43eb40e6ce210ec81f20fe4e8a2";

  @TempDir Path home = Path.of("");

  private void unpack(String name) throws IOException {
    try (InputStream packed = Objects.requireNonNull(getClass().getResourceAsStream(name));
        ZipInputStream entries = new ZipInputStream(packed)) {
      for (ZipEntry e = entries.getNextEntry(); e != null; e = entries.getNextEntry()) {
        Path path = home.resolve(e.getName());
        if (e.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(entries, path);
        }
      }
    }
  }

  @Test
  void readsAndUpdatesAnUnencryptedStore() throws Exception {
    unpack("/stores-0.1.0.zip");
    String[] store = {"--store", home.resolve("plain").toString()};
    assertThat(run(store, "list").text()).contains("other").contains("locked");
    assertThat(run(store, "config", "gc.slack").text()).isEqualTo("4%\n");
    assertDisksAreIntact(store);
    run(store, "checkin", home.resolve("web@1").toString(), "again");
    run(store, "gc");
    run(store, "rebuild", "catalog");
    run(store, "rebuild", "index");
    run(store, "verify");
    assertDisksAreIntact(store);
  }

  @Test
  void readsAndReencryptsAnEncryptedStore() throws Exception {
    unpack("/stores-0.1.0.zip");
    Path key = Files.writeString(home.resolve("key"), "correct horse battery staple");
    String[] store = {"--store", home.resolve("sealed").toString(), "--key-file", key.toString()};
    assertDisksAreIntact(store);
    run(store, "key", "rotate", "--reencrypt");
    run(store, "verify");
    assertDisksAreIntact(store);
  }

  /**
   * The same stores after a later build made the live image {@code vm} of {@code web@1}, wrote to
   * it, and locked {@code web}. It had re-encrypted the encrypted one.
   */
  @ParameterizedTest
  @ValueSource(strings = {"plain", "sealed"})
  void commitsALiveImageOfAnOlderBuild(String directory) throws Exception {
    unpack("/stores-with-live-images.zip");
    Path key = Files.writeString(home.resolve("key"), "correct horse battery staple");
    String path = home.resolve(directory).toString();
    String[] store =
        directory.equals("plain")
            ? new String[] {"--store", path}
            : new String[] {"--store", path, "--key-file", key.toString()};
    assertDisksAreIntact(store);
    assertThat(run(store, "log").text()).contains("checkin  web@2").contains("clone ");
    assertThat(Run.at(home, words(store, "commit", "vm", "web")).err())
        .contains("'web' is locked;");
    run(store, "unlock", "web");
    run(store, "describe", "web", "from an older build");
    run(store, "rebuild", "catalog");
    run(store, "commit", "vm", "web");
    run(store, "checkout", "web@3", home.resolve("committed").toString());
    try (RandomAccessFile disk = new RandomAccessFile(home.resolve("committed").toFile(), "r")) {
      byte[] written = new byte[20];
      disk.seek(1_000_000);
      disk.readFully(written);
      assertThat(written).asString().isEqualTo("written by the guest");
    }
    run(store, "verify");
    assertDisksAreIntact(store);
  }

  private void assertDisksAreIntact(String[] store) throws Exception {
    assertThat(sha256(store, "web@1")).isEqualTo(FIRST_SHA256);
    assertThat(sha256(store, "web@2")).isEqualTo(SECOND_SHA256);
    assertThat(run(store, "ls", "web@1:/etc").text()).contains("greeting");
    assertThat(run(store, "ls", "web@2:/etc").text()).doesNotContain("greeting");
  }

  private String sha256(String[] store, String version) throws Exception {
    Path disk = home.resolve(version);
    Files.deleteIfExists(disk);
    run(store, "checkout", version, disk.toString());
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(disk)));
  }

  private Run run(String[] store, String... words) {
    return Run.good(home, words(store, words));
  }

  private static String[] words(String[] store, String... words) {
    String[] all = new String[store.length + words.length];
    System.arraycopy(store, 0, all, 0, store.length);
    System.arraycopy(words, 0, all, store.length, words.length);
    return all;
  }
}
