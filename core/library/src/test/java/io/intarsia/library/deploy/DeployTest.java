package io.intarsia.library.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.file.SparseFile;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DeployTest {
  private static final int SIZE = (9 << 20) + 512;
  private static final int BLOCK = 4096;
  private static final int CHANGED = 40;

  /** An upper bound on the changed bytes, including those past the end of the shorter disk. */
  private static final long MAX_BYTES = (CHANGED + 10) * BLOCK;

  @TempDir private static Path template;
  private static byte[] first = {};
  private static byte[] second = {};

  @TempDir private Path directory;

  /** Seeded differently from the stored versions, so that new data differs from them. */
  private final Random random = new Random(Seeded.fixed().nextLong());

  private Path file;
  private Library library;

  /** Stores two versions. The second has changed blocks, zeroed blocks and a different size. */
  @BeforeAll
  static void store() throws IOException {
    Random random = Seeded.fixed();
    first = Seeded.disk(random, SIZE);
    second = Arrays.copyOf(first, SIZE + (random.nextInt(9) - 4) * (BLOCK + 300));
    for (int i = 0; i < CHANGED; i++) {
      int at = random.nextInt(second.length / BLOCK - 1) * BLOCK;
      byte[] block = i % 3 == 0 ? new byte[BLOCK] : Seeded.bytes(random, BLOCK);
      System.arraycopy(block, 0, second, at, BLOCK);
    }
    try (Library library = Libraries.create(template.resolve("store"), 64 << 10)) {
      for (byte[] disk : List.of(first, second)) {
        library.checkIn(
            CheckInRequest.of(Files.write(template.resolve("image"), disk), "disk"),
            Progress.none());
      }
    }
  }

  @BeforeEach
  void copyStore() throws IOException {
    file = directory.resolve("disk.raw");
    Shell.run(template, "cp -a store '" + directory + "'");
    library = Libraries.open(directory.resolve("store"));
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void checkIn(byte[] disk, String name) throws IOException {
    Path image = Files.write(directory.resolve("image"), disk);
    library.checkIn(CheckInRequest.of(image, name), Progress.none());
  }

  private DeployResult deploy(String version, Path target, @Nullable Path cache)
      throws IOException {
    return library.deploy(
        new DeployRequest(ImageReference.parse(version), target, null, cache), Progress.none());
  }

  private DeployResult deploy(String version) throws IOException {
    return deploy(version, file, null);
  }

  private void assertFileContent(byte[] disk) throws IOException {
    assertThat(Files.readAllBytes(file)).isEqualTo(disk);
  }

  @Test
  void onlyChangedBlocksAreWritten() throws IOException {
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.STORE);
    assertFileContent(first);
    DeployResult result = deploy("disk@2");
    assertFileContent(second);
    assertThat(result.source()).isEqualTo(DeployResult.Source.NOTE);
    assertThat(result.from()).isEqualTo("disk@1");
    assertThat(result.writtenBytes()).isBetween(1L, MAX_BYTES);
    assertThat(deploy("disk@2").writtenBytes()).isZero();
    assertThat(deploy("disk@1").writtenBytes()).isLessThan(MAX_BYTES);
    assertFileContent(first);
  }

  /** An unrelated disk is overwritten completely, even where the new one has holes. */
  @Test
  void leavesNoDataOfThePreviousImage() throws IOException {
    byte[] secret = new byte[SIZE + BLOCK];
    Arrays.fill(secret, (byte) 'S');
    checkIn(secret, "secret");
    byte[] holes = new byte[SIZE];
    System.arraycopy(Seeded.bytes(random, BLOCK + 7), 0, holes, 5 << 20, BLOCK + 7);
    checkIn(holes, "holes");
    for (boolean hasSidecar : new boolean[] {true, false}) {
      deploy("secret");
      if (!hasSidecar) {
        Files.delete(DeployedNote.beside(file));
      }
      deploy("holes");
      assertFileContent(holes);
      assertThat(SparseFile.usedBytes(file)).isLessThan(4L * BLOCK);
    }
  }

  @Test
  void aFileWithoutASidecarIsCompared() throws IOException {
    Files.write(file, first);
    DeployResult result = deploy("disk@2");
    assertFileContent(second);
    assertThat(result.source()).isEqualTo(DeployResult.Source.FILE);
    assertThat(result.writtenBytes()).isLessThan(MAX_BYTES);
  }

  /** The file is modified, or copied together with its sidecar. */
  @Test
  void aSidecarIsTrustedOnlyForItsOwnFile() throws IOException {
    deploy("disk@1");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(Seeded.bytes(random, 9999)), 1_000_000);
    }
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.FILE);
    assertFileContent(first);
    FileTime before = Files.getLastModifiedTime(file);
    Files.write(file, Arrays.copyOf(second, first.length));
    Files.setLastModifiedTime(file, before);
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.FILE);
    assertFileContent(first);
    Path sidecar = DeployedNote.beside(file);
    Files.writeString(
        sidecar, Files.readString(sidecar).replaceFirst("ctime .*\n", "")); // old format
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.FILE);
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.NOTE);
    Path copy = Files.copy(file, directory.resolve("copy"));
    Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
    Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(deploy("disk@1").source()).isEqualTo(DeployResult.Source.FILE);
  }

  /**
   * Simulates a crash at an arbitrary point: blocks of both versions, and an unfinished sidecar.
   */
  @Test
  void recoversFromAnInterruptedDeployment() throws IOException {
    deploy("disk@1");
    byte[] mixed = Arrays.copyOf(first, second.length);
    for (int at = 0; at + BLOCK <= Math.min(first.length, second.length); at += BLOCK) {
      if (random.nextBoolean()) {
        System.arraycopy(second, at, mixed, at, BLOCK);
      }
    }
    DeployedNote.writeUnfinished(file, "disk@1", "disk@2");
    Files.write(file, mixed);
    assertThat(deploy("disk@2").source()).isEqualTo(DeployResult.Source.FILE);
    assertFileContent(second);
  }

  @Test
  void deploysOverAVersionThatWasRemoved() throws IOException {
    deploy("disk@1");
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    library.remove(new ImageReference("disk", 1), false);
    library.gc(false, Progress.none());
    deploy("disk@2");
    assertFileContent(second);
  }

  @Test
  void copiesMatchingBlocksFromTheCache() throws IOException {
    Path cache = Files.createDirectory(directory.resolve("cache"));
    deploy("disk@1", cache.resolve("one.raw"), null);
    checkIn(Seeded.disk(random, SIZE), "other");
    deploy("other", cache.resolve("other.raw"), null);
    DeployResult result = deploy("disk@2", file, cache);
    assertFileContent(second);
    assertThat(result.source()).isEqualTo(DeployResult.Source.CACHE);
    assertThat(result.from()).isEqualTo("disk@1");
    assertThat(result.writtenBytes()).isLessThan(SIZE / 8); // some blocks around each changed one
    assertThat(result.copiedBytes()).isGreaterThan(SIZE / 3);

    deploy("other");
    result = deploy("disk@1", file, cache);
    assertFileContent(first);
    assertThat(result.copiedBytes()).isGreaterThan(SIZE / 3);
    assertThat(result.writtenBytes()).isZero();
  }

  @Test
  void refusesToOverwriteAnImageOfAnotherFormat() throws IOException {
    byte[] qcow2 = Arrays.copyOf(new byte[] {'Q', 'F', 'I', (byte) 0xfb, 0, 0, 0, 3}, 1 << 16);
    Files.write(file, qcow2);
    assertThatThrownBy(() -> deploy("disk@1")).hasMessageContaining("qcow2");
    assertFileContent(qcow2);
  }

  @Test
  void refusesToOverwriteAFileInUse() throws IOException {
    deploy("disk@1");
    try (SparseFile used = SparseFile.open(file)) {
      assertThat(used.lock()).isTrue();
      assertThatThrownBy(() -> deploy("disk@2"))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("in use");
    }
    assertFileContent(first);
  }
}
