package io.intarsia.bytes.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("disk")
class DirectFileTest {
  private static final int SIZE = 1 << 20;

  @TempDir Path directory;

  private Path file() {
    return directory.resolve("file");
  }

  private static FileChannel create(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /** Extends the file to its full size, so that all aligned writes fall within it. */
  private static void extendToFullSize(FileChannel channel) throws IOException {
    channel.write(ByteBuffer.wrap(new byte[1]), SIZE - 1);
  }

  @Test
  void combinesAlignedAndUnalignedWrites() throws IOException {
    Random random = SeededRandom.create();
    byte[] expected = new byte[SIZE];
    try (FileChannel buffered = create(file());
        DirectFile file = DirectFile.open(file(), buffered)) {
      extendToFullSize(buffered);
      ByteBuffer buffer = DirectFile.buffer(SIZE);
      for (int i = 0; i < 200; i++) {
        boolean aligned = random.nextBoolean();
        int alignment = aligned ? DirectFile.ALIGNMENT : 1;
        int from = random.nextInt(SIZE / alignment) * alignment;
        int length = Math.min(SIZE - from, (1 + random.nextInt(100_000 / alignment)) * alignment);
        byte[] piece = new byte[length];
        random.nextBytes(piece);
        System.arraycopy(piece, 0, expected, from, length);
        int inBuffer = aligned ? from : random.nextInt(SIZE - length + 1);
        buffer.limit(inBuffer + length).position(inBuffer).mark();
        buffer.put(piece).reset();
        file.write(buffer, from);
        assertThat(buffer.hasRemaining()).isFalse();
      }
    }
    assertThat(Files.readAllBytes(file())).isEqualTo(expected);
  }

  @Test
  void fallsBackToBufferedChannelIfDirectOpenFails() throws IOException {
    try (FileChannel buffered = create(file());
        DirectFile file = DirectFile.open(directory.resolve("none"), buffered)) {
      file.write(DirectFile.buffer(DirectFile.ALIGNMENT), 0);
    }
    assertThat(Files.size(file())).isEqualTo(DirectFile.ALIGNMENT);
  }

  @Test
  void acceptsHeapBuffers() throws IOException {
    try (FileChannel buffered = create(file());
        DirectFile file = DirectFile.open(file(), buffered)) {
      byte[] bytes = new byte[2 * DirectFile.ALIGNMENT];
      bytes[DirectFile.ALIGNMENT] = 1;
      file.write(ByteBuffer.wrap(bytes), 0);
      assertThat(Files.readAllBytes(file())).isEqualTo(bytes);
    }
  }

  @Test
  void reportsBufferedErrorWhenBothChannelsFail() throws IOException {
    FileChannel buffered = create(file());
    try (DirectFile file = DirectFile.open(file(), buffered)) {
      buffered.close();
      file.close();
      assertThatThrownBy(() -> file.write(DirectFile.buffer(DirectFile.ALIGNMENT), 0))
          .isInstanceOf(ClosedChannelException.class);
    }
  }
}
