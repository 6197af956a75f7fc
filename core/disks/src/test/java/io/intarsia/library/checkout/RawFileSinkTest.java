package io.intarsia.library.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("disk")
class RawFileSinkTest {
  private static final int SIZE = (20 << 20) + 1000;

  @TempDir Path directory;

  private record Piece(int disk, int length) {}

  /** Returns unaligned pieces, in random order. */
  private static List<Piece> pieces(Random random) {
    List<Piece> pieces = new ArrayList<>();
    for (int at = random.nextInt(2) * 100; at < SIZE; ) {
      int maxLength = random.nextInt(4) == 0 ? 3 << 20 : random.nextInt(2) == 0 ? 30_000 : 100;
      int length = Math.min(SIZE - at, 1 + random.nextInt(maxLength));
      pieces.add(new Piece(at, length));
      at += length + (random.nextBoolean() ? 0 : random.nextInt(20_000));
    }
    Collections.shuffle(pieces, random);
    return pieces;
  }

  @Test
  void writesUnalignedPiecesInAnyOrder() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random random = new Random(seed);
    byte[] bytes = new byte[SIZE];
    random.nextBytes(bytes);
    Path file = directory.resolve("disk");
    byte[] disk = writePieces(file, bytes, random);
    assertThat(Files.readAllBytes(file)).isEqualTo(disk);
  }

  /** Returns the disk that was written. */
  private static byte[] writePieces(Path file, byte[] bytes, Random random) throws IOException {
    byte[] disk = new byte[SIZE];
    try (RawFileSink sink = new RawFileSink(new NewFile.Target(file, true), SIZE)) {
      for (Piece piece : pieces(random)) {
        System.arraycopy(bytes, piece.disk, disk, piece.disk, piece.length);
        sink.write(piece.disk, bytes, piece.disk, piece.length);
      }
      assertThat(file).doesNotExist();
      sink.finish();
    }
    return disk;
  }

  /**
   * Writes scattered data in unaligned pieces, and compares the allocated size with that of a
   * sparse copy by cp.
   */
  @Test
  void blocksOfZerosStayHoles() throws Exception {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random random = new Random(seed);
    byte[] disk = new byte[SIZE];
    for (int at = random.nextInt(10_000); at < SIZE; at += random.nextInt(60_000)) {
      int length = Math.min(SIZE - at, 1 + random.nextInt(random.nextBoolean() ? 10 : 9000));
      for (int end = at + length; at < end; at++) {
        disk[at] = (byte) random.nextInt(256);
      }
    }
    Path file = directory.resolve("disk");
    byte[] expected = writePieces(file, disk, random);
    assertThat(Files.readAllBytes(file)).isEqualTo(expected);
    Path copy = directory.resolve("copy");
    Process cp =
        new ProcessBuilder("cp", "--sparse=always", file.toString(), copy.toString()).start();
    assertThat(cp.waitFor()).isZero();
    assertThat(allocated(file)).isLessThanOrEqualTo(allocated(copy) + (64 << 10));
  }

  @Test
  void unfinishedImageLeavesNoFiles() throws IOException {
    byte[] bytes = new byte[3 << 20];
    Arrays.fill(bytes, (byte) 1);
    try (RawFileSink sink =
        new RawFileSink(new NewFile.Target(directory.resolve("disk"), true), SIZE)) {
      sink.write(0, bytes, 0, bytes.length);
    }
    assertThat(directory).isEmptyDirectory();
  }

  /** Returns the file's allocated size in bytes. */
  private static long allocated(Path file) throws Exception {
    Process stat =
        new ProcessBuilder("sh", "-c", "sync \"$0\"; stat -c %b \"$0\"", file.toString()).start();
    String blocks = new String(stat.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    return Long.parseLong(blocks.strip()) * 512;
  }
}
