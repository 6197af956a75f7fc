package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.MemorySource;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A live image on a host file system that is full or failing. */
@Tag("root")
class FullOverlayTest {
  private static final byte[] NO_KEY = {};
  private static final int BLOCK = 4096;
  private static final long SIZE = 1L << 40;

  /** Puts each write in a separate page of the bitmap. */
  private static final long STRIDE = 200 << 20;

  @TempDir Path directory = Path.of("");

  @FunctionalInterface
  private interface DiskAction {
    void accept(LayeredDisk disk, Path point) throws IOException;
  }

  private void mounted(String format, DiskAction work) {
    Kernel.required();
    Path image = directory.resolve("image");
    Tool.script(directory, format);
    Consumer<Path> opened =
        point -> {
          try {
            Path layers = Files.createDirectory(point.resolve("layers"));
            LayeredDisk.create(layers, SIZE, NO_KEY);
            try (LayeredDisk disk = open(layers)) {
              work.accept(disk, point);
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    Kernel.mounted(image, "loop", opened);
  }

  private static LayeredDisk open(Path layers) throws IOException {
    return LayeredDisk.open(layers, 0, new MemorySource("base", new byte[0]), NO_KEY);
  }

  /** The write that runs out of space reports it; earlier writes can still be flushed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "truncate -s 24M image; mke2fs -q -F -t ext4 -m 0 image",
        "truncate -s 300M image; mkfs.xfs -q image",
      })
  void failsWriteOnFullDiskAndKeepsEarlierWrites(String format) {
    mounted(
        format,
        (disk, point) -> {
          Tool.upTo(1, "dd", "if=/dev/zero", "of=" + point.resolve("filler"), "bs=4k");
          Tool.run("truncate", "-s", "-2M", point.resolve("filler"));
          byte[] block = new byte[BLOCK];
          int written = 0;
          try {
            for (; written < 5000; written++) {
              Arrays.fill(block, (byte) (written + 1));
              disk.write(written * STRIDE, block, 0, BLOCK);
            }
          } catch (FileSystemException e) {
            assertThat(e.getReason()).isEqualTo("No space left on device");
          }
          assertThat(written).isBetween(20, 1000);
          disk.flush();
          Tool.run("rm", point.resolve("filler"));
          disk.write(written * STRIDE, block, 0, BLOCK);
          disk.close();
          try (LayeredDisk again = open(point.resolve("layers"))) {
            for (int i = 0; i <= written; i++) {
              Arrays.fill(block, (byte) (i + 1));
              assertThat(again.read(i * STRIDE, BLOCK)).isEqualTo(block);
            }
          }
        });
  }

  @Test
  void freesTheDataOfAFailedWrite() {
    mounted(
        "truncate -s 8M image; mke2fs -q -F -t ext4 -b 4096 -m 0 image",
        (disk, point) -> {
          disk.write(BLOCK, new byte[BLOCK], 0, BLOCK);
          assertThatThrownBy(() -> disk.write(0, new byte[8 << 20], 0, 8 << 20))
              .isInstanceOf(FileSystemException.class);
          disk.flush();
          assertThat(LayeredDisk.writtenBytes(point.resolve("layers"))).isEqualTo(BLOCK);
        });
  }

  /** The kernel discards pages that it failed to write, so a second flush must not succeed. */
  @Test
  void requiresReopenAfterFailedFlush() {
    mounted(
        "truncate -s 300M image; mkfs.xfs -q image",
        (disk, point) -> {
          disk.write(5, new byte[] {1}, 0, 1);
          Tool.run("xfs_io", "-x", "-c", "shutdown", point);
          assertThatThrownBy(disk::flush).isInstanceOf(SyncFailedException.class);
          for (int i = 0; i < 2; i++) {
            assertThatThrownBy(disk::flush).hasMessageContaining("must be reopened");
            assertThatThrownBy(() -> disk.read(5, 1)).hasMessageContaining("must be reopened");
            assertThatThrownBy(() -> disk.write(5, new byte[1], 0, 1))
                .hasMessageContaining("must be reopened");
          }
        });
  }
}
