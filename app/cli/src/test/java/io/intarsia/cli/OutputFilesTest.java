package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that commands write for their user. */
@Tag("slow")
class OutputFilesTest {
  @TempDir static Path home = Path.of("");

  @BeforeAll
  static void createStore() throws IOException {
    DiskScript.run(
        home,
        """
        put web/etc/motd hello; ext4 web; put key a-long-passphrase; put photo.png photo
        ln key hard; ln -s key soft
        """);
    Run.good(home, words("init --encrypt --key-file ~/key"));
    Run.good(home, words("checkin ~/web.fs web --key-file ~/key"));
    Files.writeString(home.resolve(".intarsia/file"), "stored");
  }

  private static String[] words(String command) {
    return command.replace("~", home.toString()).split(" ", -1);
  }

  @ParameterizedTest
  @CsvSource({
    "key, the same file, checkout web ~/key --key-file ~/soft",
    "key, the same file, --key-file ~/key deploy web ~/hard",
    "key, the same file, extract web:/etc/motd --to-file ~/key --key-file ~/key",
    "key, the same file, sbom web -o ~/soft --key-file ~/key",
    ".intarsia/file, part of the store, checkout web ~/.intarsia/file --key-file ~/key",
    "key, the same file, picture sense ~/photo.png --key ~/key --samples 25 -o ~/key",
    "photo.png, the same file, picture solve ~/photo.png -o ~/./photo.png",
    "photo.png, the same file, picture recover ~/web.fs ~/photo.png --key ~/key -o ~/photo.png"
  })
  void anInputIsNotOverwritten(String input, String error, String command) throws IOException {
    byte[] before = Files.readAllBytes(home.resolve(input));
    Run run = Run.at(home, words(command));
    assertThat(run.err()).contains(error);
    assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(home.resolve(input)).hasBinaryContent(before);
  }

  @ParameterizedTest
  @CsvSource({
    "a.raw, checkout web ~/a.raw",
    "a.qcow2, checkout web ~/a.qcow2 --format qcow2 --compress zstd",
    "layers/web@1.qcow2, checkout web ~/layers --layers",
    "b.raw, deploy web ~/b.raw"
  })
  void aNewDiskIsPrivate(String disk, String command) throws IOException {
    Run.good(home, words(command + " --key-file ~/key"));
    assertThat(Files.getPosixFilePermissions(home.resolve(disk)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }
}
