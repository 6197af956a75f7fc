package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.testing.Privilege;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failing command prints one clear line, exits with the right status and changes nothing. */
class FailuresTest {
  @TempDir Path home;

  private Path image;

  @BeforeEach
  void storeWithOneImage() throws IOException {
    image = home.resolve("disk.raw");
    Files.write(image, new byte[10_000]);
    Run.good(home, "checkin", image.toString(), "disk");
  }

  @Test
  void rejectsUnknownImagesAndVersions() throws IOException {
    for (String words :
        new String[] {
          "show nobody",
          "versions nobody",
          "checkout nobody " + home.resolve("out"),
          "ls nobody:/",
          "cat nobody:/x",
          "digest disk@2",
          "show disk@7",
          "remove disk@2",
          "remove nobody --keep-last 1",
          "default disk 9",
          "rename nobody somebody",
          "lock nobody",
          "provenance nobody",
          "compare disk nobody",
          "reindex nobody",
          "extract disk@3:/ " + home,
          "checkin " + image + " new --derived-from nobody",
          "unlock nobody"
        }) {
      assertFails(words);
    }
    assertThat(home.resolve("out")).doesNotExist();
  }

  @Test
  void rejectsPathsThatAreNotStores() throws IOException {
    Path nothing = home.resolve("nothing");
    assertFails("--store " + nothing + " list");
    assertFails("--store " + nothing + " checkin " + image + " x");
    assertFails("--store " + nothing + " gc");
    assertThat(nothing).doesNotExist();
    Path directory = Files.createDirectory(home.resolve("directory"));
    Files.writeString(directory.resolve("file"), "somebody's");
    assertFails("--store " + directory + " list");
    assertFails("--store " + directory + " checkin " + image + " x");
    assertFails("--store " + directory + " init");
    assertFails("--store " + image + " list");
    assertFails("--store " + image + " init");
    assertThat(directory).isDirectoryContaining("glob:**/file");
  }

  /** The image is opened before the default store is created. */
  @Test
  void createsNoStoreIfTheFirstImageIsInvalid() throws IOException {
    Path fresh = Files.createDirectory(home.resolve("fresh"));
    for (String words :
        new String[] {
          "checkin " + home.resolve("missing") + " x",
          "checkin " + image + " x --format qcow2",
          "checkin /dev/null x"
        }) {
      Run run = Run.at(fresh, words.split(" "));
      assertThat(run.status()).as(words + ": " + run.err()).isEqualTo(ExitStatus.FAILED);
      assertThat(fresh).as(words).isEmptyDirectory();
    }
  }

  @Test
  void checksInAfterAnInterruptedInitAndAFailedCheckIn() throws IOException {
    Path fresh = home.resolve("fresh");
    Files.createDirectories(fresh.resolve(".intarsia/packs"));
    assertThat(Run.at(fresh, "list").err()).contains("run 'intarsia init' to create one");
    Run failed = Run.at(fresh, "checkin", image.toString(), "x", "--derived-from", "nobody");
    assertThat(failed.status()).isEqualTo(ExitStatus.FAILED);
    Run.good(fresh, "checkin", image.toString(), "x");
    assertThat(Run.json(fresh, "list")).hasSize(1);
  }

  @Test
  void suggestsSimilarImageNames() {
    assertThat(Run.at(home, "show", "dsik").err())
        .isEqualTo("intarsia: there is no image 'dsik'; did you mean 'disk'?\n");
    assertThat(Run.at(home, "show", "other").err())
        .isEqualTo("intarsia: there is no image 'other'; run 'intarsia list' to see all images\n");
  }

  /** Uses /sys, where even root cannot create files. */
  @Test
  void reportsAnUnwritableDirectory() throws IOException {
    assertFails("checkout disk /sys/out.raw");
    assertThat(Run.at(home, "checkout", "disk", "/sys/out.raw").err())
        .startsWith("intarsia: '/sys/out.raw' cannot be written: ")
        .endsWith("; choose a writable directory\n");
  }

  @Test
  void rejectsInvalidInputAndOutputPaths() throws IOException {
    assertFails("checkin " + home + " x");
    assertFails("checkin " + home.resolve("missing") + " x");
    assertFails("checkin " + image + " x --format qcow2");
    assertFails("checkout disk " + home.resolve("no/such/directory/out"));
    assertFails("checkout disk " + home);
    assertThat(home.resolve("out")).doesNotExist();
    assertThat(Run.json(home, "list")).hasSize(1);
  }

  /** A failed producer leaves a pipe empty, which must not become the default version. */
  @Test
  void rejectsEmptyInput() throws IOException {
    Path empty = Files.createFile(home.resolve("empty"));
    assertFails("checkin " + empty + " disk");
    InputStream before = System.in;
    System.setIn(InputStream.nullInputStream());
    try {
      assertFails("checkin - disk");
      assertThat(Run.at(home, "checkin", "-", "disk").err())
          .startsWith("intarsia: standard input contains no data");
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void requiresForceForAFileOpenForWriting() throws IOException {
    try (OutputStream writer = Files.newOutputStream(image, StandardOpenOption.APPEND)) {
      assertFails("checkin " + image + " disk");
      Run.good(home, "checkin", image.toString(), "disk", "--force");
      writer.write(1);
    }
  }

  @Test
  void rejectsEmptyFileNames() {
    for (String[] words :
        new String[][] {
          {"checkin", "", "x"}, {"checkout", "disk", ""}, {"extract", "disk:/", ""}
        }) {
      Run run = Run.at(home, words);
      assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
      assertThat(run.err())
          .isEqualTo("intarsia: the file or directory name is empty; specify a path\n");
    }
  }

  /** An empty path, as from an unset shell variable, would mean the working directory. */
  @Test
  void rejectsEmptyOrNonUtf8StoreAndKeyPaths() {
    for (String[] words :
        new String[][] {
          {"--store", "", "init"}, {"--key-file", "", "list"}, {"repair", "--from", ""}
        }) {
      Run run = Run.at(home, words);
      assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
      assertThat(run.err()).startsWith("intarsia: the file or directory name is empty;");
    }
    Run run = Run.at(home, "--store", "\udcfc", "list"); // the launcher's escape for 0xFC
    assertThat(run.status()).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(run.err()).startsWith("intarsia: the file name is not valid UTF-8;");
  }

  @Test
  void printsNoJsonIfAListingFailsImmediately() throws IOException {
    for (String words :
        new String[] {
          "--json ls disk:/",
          "--json ls nobody:/",
          "--json ls -R disk:p7:/etc",
          "--json versions nobody",
          "--json show nobody",
          "--json search x --image nobody",
          "--json reindex nobody",
        }) {
      assertFails(words);
    }
    assertThat(Run.good(home, "--json", "search", "nothing-has-this-name").text())
        .isEqualTo("[]\n");
  }

  @Test
  void suggestsChownForStoreFilesOfAnotherUser() throws IOException {
    Path store = home.resolve(".intarsia");
    Path lock = store.resolve("locks/commit");
    assertThat(StoreOwner.remedy(lock)).isEmpty();
    Privilege.OTHER_USERS.assume();
    Files.setAttribute(lock, "unix:uid", 12_345);
    assertThat(StoreOwner.remedy(lock))
        .isEqualTo(
            "; the file belongs to 12345, but the store belongs to root; as root, run chown -R root "
                + store);
  }

  @Test
  void rejectsUnreadableFiles() throws IOException {
    Path unreadable = home.resolve("unreadable");
    Files.write(unreadable, new byte[1]);
    Files.setPosixFilePermissions(unreadable, PosixFilePermissions.fromString("---------"));
    if (!Files.isReadable(unreadable)) {
      assertFails("checkin " + unreadable + " x");
    }
    // Root can read any file, but this one is not a disk image.
    assertFails("checkin /dev/null x");
  }

  /** The JVM throws this error when a page of a mapped file cannot be read. */
  @Test
  void explainsAnIoErrorInAMappedFile() {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Streams streams =
        new Streams(
            InputStream.nullInputStream(),
            new StandardOutput(OutputStream.nullOutputStream()),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            Map.of());
    Failures.print(
        new InternalError("a fault occurred in an unsafe memory access"), new Intarsia(streams));
    assertThat(err.toString(StandardCharsets.UTF_8))
        .startsWith("intarsia: cannot access a memory-mapped file")
        .contains("$TMPDIR", "intarsia verify");
  }

  @Test
  void rejectsRenamingToAnExistingName() throws IOException {
    Run.good(home, "checkin", image.toString(), "other");
    assertFails("rename disk other");
    assertThat(Run.at(home, "rename", "disk", "disk").err())
        .isEqualTo("intarsia: the image is already named 'disk'\n");
  }

  /** The store exists, so suggesting 'init' would not help. */
  @Test
  void reportsAMissingHeaderInsteadOfAMissingStore() throws IOException {
    Files.delete(home.resolve(".intarsia/store"));
    Files.delete(home.resolve(".intarsia/store.copy"));
    Files.delete(home.resolve(".intarsia/catalog.db"));
    for (String words : new String[] {"list", "checkin " + image + " x"}) {
      assertFails(words);
      assertThat(Run.at(home, words.split(" ")).err()).contains("the header of the store");
    }
    assertFails("init");
  }

  @Test
  void rejectsADirectoryAsKeyFile() throws IOException {
    String words = "--store " + home.resolve("sealed") + " --key-file " + home + " init --encrypt";
    assertFails(words);
    assertThat(Run.at(home, words.split(" ")).err()).contains("'" + home + "' is a directory");
  }

  @Test
  void rejectsChangesToALockedImage() throws IOException {
    Run.good(home, "lock", "disk");
    assertFails("checkin " + image + " disk");
    assertFails("remove disk@1");
    Run.good(home, "unlock", "disk");
    Run.good(home, "checkin", image.toString(), "disk");
  }

  @Test
  void rejectsANewerStoreFormat() throws IOException {
    Path header = home.resolve(".intarsia/store");
    byte[] bytes = Files.readAllBytes(header);
    // docs/internals/formats/store.md: the version follows the 8-byte magic.
    bytes[8] = (byte) 200;
    Files.write(header, bytes);
    Run run = Run.at(home, "list");
    assertThat(run.status()).isIn(ExitStatus.FAILED, ExitStatus.DAMAGE_FOUND);
    assertThat(run.err()).startsWith("intarsia: ").hasLineCount(1);
  }

  private void assertFails(String words) throws IOException {
    String before = state();
    Run run = Run.at(home, words.split(" "));
    assertThat(run.status()).as(words + ": " + run.err()).isEqualTo(ExitStatus.FAILED);
    assertThat(run.err())
        .as(words)
        .startsWith("intarsia: ")
        .endsWith("\n")
        .hasLineCount(1)
        .doesNotContain("Exception", "internal error");
    assertThat(run.out()).as(words).isEmpty();
    assertThat(state()).as(words).isEqualTo(before);
  }

  /** The packs, index segments and records of the store. */
  private String state() throws IOException {
    StringBuilder names = new StringBuilder();
    for (String directory : new String[] {"packs", "index", "records"}) {
      try (Stream<Path> files = Files.walk(home.resolve(".intarsia").resolve(directory))) {
        files.sorted().forEach(file -> names.append(file).append('\n'));
      }
    }
    return names.toString();
  }
}
