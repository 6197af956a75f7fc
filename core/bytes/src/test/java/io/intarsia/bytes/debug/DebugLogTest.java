package io.intarsia.bytes.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.process.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebugLogTest {
  @TempDir Path directory;
  private Path log;
  private final List<IOException> losses = new ArrayList<>();

  @BeforeEach
  void open() throws IOException {
    log = directory.resolve("log");
    DebugLog.open(log, losses::add);
  }

  @AfterEach
  void close() throws IOException {
    DebugLog.close();
  }

  @Test
  void hidesTextAndEscapesNames() {
    DebugLog.event(
        "{} {} {} {}",
        "sesame",
        Path.of("sesame"),
        List.of(URI.create("sesame"), 7),
        Duration.ofSeconds(2));
    DebugLog.event("{} {}", DebugLog.name("a\n\033b"), DebugLog.name("s3:sesame"));
    IOException error =
        new IOException(
            "sesame", new FileSystemException("sesame", null, Linux.strerror(Linux.EIO)));
    error.addSuppressed(new IllegalStateException("sesame"));
    DebugLog.ignored("one", error);
    DebugLog.failed("two", error);

    assertThat(log)
        .content()
        .containsSubsequence(
            " * * * 7 2000 ms\n",
            " a\\u000a\\u001bb *\n",
            "ignored: one: IOException at DebugLogTest.java:",
            Linux.strerror(Linux.EIO),
            "failed: two",
            "suppressed IllegalStateException")
        .doesNotContain("sesame");
  }

  @Test
  void logsProgramsWithoutTheirArguments() throws Exception {
    Process process = Programs.start(new ProcessBuilder("/bin/sh", "-c", "exit 7", "sesame"));
    process.waitFor();
    assertThatIOException()
        .isThrownBy(() -> Programs.start(new ProcessBuilder(directory + "/sesame")));
    Programs.logRemaining();

    assertThat(log)
        .content()
        .contains(process.pid() + " started: sh * (", "cannot start *")
        .containsOnlyOnce(process.pid() + " exited with status 7")
        .doesNotContain("sesame");
  }

  @Test
  void survivesAnInterrupt() {
    Thread.currentThread().interrupt();
    DebugLog.event("during");
    assertThat(Thread.interrupted()).isTrue();
    DebugLog.event("after");
    assertThat(log).content().contains("during", "after");
  }

  @Test
  void reportsAFullLogOnceAndResumesAfterTruncation() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(DebugFile.MAX_BYTES);
      DebugLog.event("lost");
      DebugLog.event("lost");
      assertThat(log).hasSize(DebugFile.MAX_BYTES);
      file.setLength(0);
    }
    DebugLog.event("kept");
    assertThat(losses).hasSize(1);
    assertThat(log).content().matches("\\S+Z \\d+/\\d+ kept\n");
  }

  @Test
  void writesOnlyToPrivateRegularFiles() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
        .isEqualTo("rw-------");
    Path shared = Files.createFile(directory.resolve("shared"));
    Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rw-r-----"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), log);
    for (Path path : List.of(shared, link, directory)) {
      assertThatIOException()
          .isThrownBy(() -> DebugLog.open(path, losses::add))
          .withMessageContaining("only this user");
      assertThat(DebugLog.isOn()).isFalse();
    }
  }
}
