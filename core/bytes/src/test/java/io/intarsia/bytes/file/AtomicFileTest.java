package io.intarsia.bytes.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("disk")
class AtomicFileTest {
  @Test
  void theTargetChangesOnlyAtTheEnd(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");

    AtomicFile.replace(
        file,
        temporary -> {
          Files.writeString(temporary, "new");
          assertThat(temporary.getFileName().toString()).matches(AtomicFile::isUnfinished);
          assertThat(file).hasContent("old");
        });

    assertThat(file).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void aFailureLeavesOnlyTheOldFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    AtomicFile.Content failing =
        temporary -> {
          Files.writeString(temporary, "ne");
          throw new IOException("full");
        };

    assertThatThrownBy(() -> AtomicFile.replace(file, failing)).hasMessage("full");

    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("file");
  }

  @Test
  void aLeftoverLinkIsNotFollowed(@TempDir Path directory) throws IOException {
    Path other = Files.writeString(directory.resolve("other"), "other");
    Files.createSymbolicLink(directory.resolve("file.new"), other);

    AtomicFile.write(directory.resolve("file"), "new", true);

    assertThat(directory.resolve("file")).hasContent("new");
    assertThat(other).hasContent("other");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("file", "other");
  }
}
