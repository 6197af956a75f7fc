package io.intarsia.live.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.checkin.ChangedRanges;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Applies random requests to a disk, and checks it against a byte array. */
final class DiskModel {
  private final Random random;
  private Path directory;
  private final byte[] key;
  private byte[] baseBytes;
  private byte[] bytes;
  private int bases;
  private int crashes;
  private int firstLayer;
  private LayeredDisk disk;

  DiskModel(Path directory, Random random) throws IOException {
    this.directory = Files.createDirectories(directory.resolve("layers"));
    this.random = random;
    this.baseBytes = randomBytes(random.nextInt(4) == 0 ? 0 : random.nextInt(3_000_000));
    this.bytes =
        Arrays.copyOf(
            baseBytes, baseBytes.length + (random.nextBoolean() ? 1 : 1 + random.nextInt(900_000)));
    this.key = new byte[random.nextInt(4) == 0 ? 64 : 0];
    random.nextBytes(key);
    LayeredDisk.create(this.directory, bytes.length, key);
    this.disk = LayeredDisk.open(this.directory, 0, newBase(), key);
  }

  /** Runs of random bytes and of zeros. */
  private byte[] randomBytes(int length) {
    byte[] result = new byte[length];
    for (int at = 0; at < length; ) {
      byte[] run = new byte[Math.min(length - at, 1 + random.nextInt(100_000))];
      if (random.nextBoolean()) {
        random.nextBytes(run);
      }
      System.arraycopy(run, 0, result, at, run.length);
      at += run.length;
    }
    return result;
  }

  private ByteSource newBase() throws IOException {
    Path file = directory.resolveSibling("base-" + bases++);
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(baseBytes.length);
      for (int at = 0; at < baseBytes.length; at += 4096) {
        int count = Math.min(4096, baseBytes.length - at);
        if (!Zeros.isZero(baseBytes, at, count)) {
          sparse.seek(at);
          sparse.write(baseBytes, at, count);
        }
      }
    }
    return FileSource.open(file);
  }

  void step() throws IOException {
    int offset = random.nextInt(bytes.length + 1);
    int maxLength = bytes.length - offset;
    int length = random.nextInt(Math.min(maxLength, random.nextBoolean() ? 9000 : 400_000) + 1);
    switch (random.nextInt(40)) {
      case 0 -> disk.flush();
      case 1 -> reopen();
      case 2 -> commit(true);
      case 3 -> commit(false);
      case 21 -> crash();
      case 4, 5, 6, 7 -> {
        disk.zero(offset, length);
        Arrays.fill(bytes, offset, offset + length, (byte) 0);
      }
      case 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20 -> {
        byte[] written = new byte[length + 7];
        random.nextBytes(written);
        disk.write(offset, written, 7, length);
        System.arraycopy(written, 7, bytes, offset, length);
      }
      default -> compare(disk, bytes, offset, length);
    }
  }

  private static void compare(ByteSource source, byte[] model, int offset, int length)
      throws IOException {
    byte[] read = new byte[length + 5];
    source.read(offset, read, 5, length);
    assertThat(Arrays.equals(read, 5, length + 5, model, offset, offset + length)).isTrue();
    long data = source.nextData(offset);
    assertThat(data).isBetween((long) offset, (long) model.length);
    assertThat(Zeros.isZero(model, offset, (int) data - offset)).isTrue();
    long hole = source.nextHole(offset);
    assertThat(hole).isBetween((long) offset, (long) model.length);
    assertThat(hole == offset).isEqualTo(data > offset || offset == model.length);
    long end = (long) offset + length;
    assertThat(Math.min(end, source.seek(true, offset, end))).isEqualTo(Math.min(end, data));
    assertThat(Math.min(end, source.seek(false, offset, end))).isEqualTo(Math.min(end, hole));
    assertThat(source.nextHole(data) > data).isEqualTo(data < model.length);
  }

  void reopen() throws IOException {
    disk.close();
    disk = LayeredDisk.open(directory, firstLayer, newBase(), key);
    compare(disk, bytes, 0, bytes.length);
  }

  /** Simulates a process crash by continuing with a copy of the files in their current state. */
  private void crash() throws IOException {
    Path copy = Files.createDirectory(directory.resolveSibling("left-" + crashes++));
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(directory.relativize(file)));
      }
    }
    disk.close();
    directory = copy;
    disk = LayeredDisk.open(directory, firstLayer, newBase(), key);
    compare(disk, bytes, 0, bytes.length);
  }

  /**
   * Seals the disk, writes to it, and checks that the sealed contents are unchanged.
   *
   * @param succeeds whether the sealed disk then becomes the base
   */
  private void commit(boolean succeeds) throws IOException {
    LayerStack sealed = disk.seal();
    byte[] snapshot = bytes.clone();
    int written = Math.min(random.nextInt(2) * 20_000, bytes.length);
    disk.write(0, new byte[written], 0, written);
    Arrays.fill(bytes, 0, written, (byte) 0);
    int next = sealed.nextLayer();
    try (LayerStack reopened =
        LayeredDisk.openSealed(directory, firstLayer, next, newBase(), LayerKeys.fixed(key))) {
      for (LayerStack each : List.of(sealed, reopened)) {
        compare(each, snapshot, 0, snapshot.length);
        compareRanges(each, snapshot);
      }
    }
    if (succeeds) {
      baseBytes = snapshot;
      firstLayer = sealed.nextLayer();
      disk.rebase(newBase(), sealed);
    } else if (random.nextBoolean()) {
      sealed.close();
    }
    compare(disk, bytes, 0, bytes.length);
  }

  private void compareRanges(ChangedRanges changes, byte[] snapshot) throws IOException {
    long at = 0;
    while (at < snapshot.length) {
      long changed = changes.nextChanged(at);
      assertThat(changed).isBetween(at, (long) snapshot.length);
      assertThat(
              Arrays.equals(baseBytes, (int) at, (int) changed, snapshot, (int) at, (int) changed))
          .isTrue();
      at = changes.nextSame(changed);
      assertThat(at).isGreaterThan(Math.min(changed, snapshot.length - 1));
    }
  }

  void close() throws IOException {
    compare(disk, bytes, 0, bytes.length);
    disk.close();
  }
}
