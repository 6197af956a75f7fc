package io.intarsia.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Gives tests with the tag {@code disk} a real file system. The others may get tmpfs. */
final class TemporaryDirectories implements TempDirFactory {
  /** Many distributions keep {@code /tmp} in memory too. */
  private static final Path DISK = Path.of("/var/tmp");

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
      throws IOException {
    return test.getTags().contains("disk")
        ? Files.createTempDirectory(DISK, "junit-")
        : Files.createTempDirectory("junit-");
  }
}
