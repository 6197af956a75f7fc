package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewFileTest {

  /** Matches {@code cp}, and also applies to the temporary file. */
  @Test
  void preservesThePermissionsOfTheReplacedFile(@TempDir Path directory) throws IOException {
    Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rwx------");
    Path file =
        Files.createFile(
            directory.resolve("disk"), PosixFilePermissions.asFileAttribute(ownerOnly));
    try (NewFile newFile = NewFile.create(file)) {
      assertThat(Files.getPosixFilePermissions(newFile.temporary())).isEqualTo(ownerOnly);
      newFile.keep();
    }
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(ownerOnly);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopsWritebackWhenKeptOrDiscarded(boolean keep, @TempDir Path directory) throws IOException {
    long before = writebackThreads();
    try (NewFile newFile = NewFile.create(directory.resolve("disk"))) {
      assertThat(writebackThreads()).isEqualTo(before + 1);
      if (keep) {
        newFile.keep();
      }
    }
    assertThat(writebackThreads()).isEqualTo(before);
  }

  private static long writebackThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("writeback"))
        .count();
  }
}
