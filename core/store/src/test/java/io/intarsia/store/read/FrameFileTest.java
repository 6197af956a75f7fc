package io.intarsia.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrameFileTest {
  private static final int CAPACITY = 1 << 20;
  private static final int MAX_FRAME = 200_000;

  @TempDir private Path directory;
  private final Random random = new Random(7);

  private byte[] write(FrameFile file, int number) throws IOException {
    byte[] plain = new byte[1 + random.nextInt(MAX_FRAME)];
    random.nextBytes(plain);
    file.write(frame(number), plain);
    return plain;
  }

  private static FrameId frame(int number) {
    return new FrameId(new PackId(number, 1), number, 1, 1, (byte) 0, 0);
  }

  private boolean isRead(FrameFile file, int number, byte[] plain) throws IOException {
    int from = random.nextInt(plain.length);
    byte[] part = new byte[1 + random.nextInt(plain.length - from)];
    boolean isThere = file.read(frame(number), from, part, 0, part.length);
    if (isThere) {
      assertThat(part).isEqualTo(Arrays.copyOfRange(plain, from, from + part.length));
    }
    return isThere;
  }

  @Test
  void theLastFramesAreReadAndOlderOnesAreGone() throws IOException {
    byte[][] frames = new byte[100][];
    try (FrameFile file = new FrameFile(directory, CAPACITY)) {
      for (int i = 0; i < frames.length; i++) {
        frames[i] = write(file, i);
        for (int last = Math.max(0, i - 3); last <= i; last++) {
          assertThat(isRead(file, last, frames[last])).isTrue();
        }
        int any = random.nextInt(i + 1);
        isRead(file, any, frames[any]); // right or gone
      }
      assertThat(isRead(file, 0, frames[0])).isFalse();
    }
  }

  @Test
  void theFileHasNoNameAndNoPlainBytesAndDamageIsNoticed() throws IOException {
    try (FrameFile file = new FrameFile(directory, CAPACITY)) {
      byte[] plain = new byte[MAX_FRAME];
      file.write(frame(1), plain);
      assertThat(directory).isEmptyDirectory();
      try (FileChannel hidden = openDeleted()) {
        ByteBuffer stored = ByteBuffer.allocate(MAX_FRAME);
        hidden.read(stored, 0);
        assertThat(stored.array()).isNotEqualTo(plain);
        hidden.write(ByteBuffer.wrap(new byte[] {(byte) ~stored.get(100)}), 100);
      }
      byte[] part = new byte[1000];
      assertThat(file.read(frame(1), 0, part, 0, part.length)).isFalse();
      assertThat(file.read(frame(1), 100_000, part, 0, part.length)).isTrue();
    }
  }

  private FileChannel openDeleted() throws IOException {
    try (DirectoryStream<Path> open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : open) {
        try {
          if (Files.readSymbolicLink(descriptor).startsWith(directory)) {
            return FileChannel.open(descriptor, StandardOpenOption.READ, StandardOpenOption.WRITE);
          }
        } catch (NoSuchFileException e) {
          // closed meanwhile
        }
      }
    }
    throw new IOException("the file is not open");
  }
}
