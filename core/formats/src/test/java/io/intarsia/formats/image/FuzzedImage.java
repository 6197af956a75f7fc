package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A corrupt image must promptly yield a readable disk or one of three declared exceptions. */
public final class FuzzedImage {
  private static final int MAX_READ = 1 << 20;
  private static final int DISK_BYTES = 700_416;

  /** Decompresses into memory, and rejects output above a size limit. */
  private static final ImageOptions IN_MEMORY =
      new ImageOptions(
          (in, what) -> {
            byte[] bytes = in.readNBytes(16 * MAX_READ);
            if (in.read() >= 0) {
              throw new UnsupportedException(what, "too much");
            }
            return new MemorySource(what, bytes);
          },
          true);

  private FuzzedImage() {}

  /** A valid image made by QEMU. Its seed is fixed, because the corpus holds changes to it. */
  public static byte[] make(String qemuFormat, String options) throws IOException {
    Path directory = Files.createTempDirectory("fuzzed");
    Path raw = directory.resolve("raw");
    Path image = directory.resolve("image");
    try {
      Files.write(raw, Qemu.disk(Random.from(new SplittableRandom(1)), DISK_BYTES));
      Qemu.img(
          "convert",
          "-f",
          "raw",
          "-O",
          qemuFormat,
          "-o",
          options,
          raw.toString(),
          image.toString());
      return Files.readAllBytes(image);
    } finally {
      Files.deleteIfExists(raw);
      Files.deleteIfExists(image);
      Files.delete(directory);
    }
  }

  /**
   * XORs consecutive bytes of the input into the given areas of a copy of the file.
   *
   * @param areas pairs of offset and length
   */
  public static byte[] changed(byte[] valid, byte[] input, int... areas) {
    byte[] bytes = valid.clone();
    int consumed = 0;
    for (int area = 0; area < areas.length; area += 2) {
      for (int i = 0; i < areas[area + 1] && consumed < input.length; i++) {
        bytes[areas[area] + i] ^= input[consumed++];
      }
    }
    return bytes;
  }

  /** Returns up to the first MiB of the disk, or an empty array if the image was rejected. */
  public static byte[] tryToRead(byte[] file, String format) throws IOException {
    return tryToRead(file, format, BackingFiles.none("fuzzed"));
  }

  public static byte[] tryToRead(byte[] file, String format, BackingFiles files)
      throws IOException {
    MemorySource source = new MemorySource("fuzzed", file);
    try (DiskImage image = DiskImages.open(source, format, files, IN_MEMORY)) {
      ByteSource disk = image.disk();
      if (disk.size() <= 16 * MAX_READ) {
        long hole = disk.nextHole(disk.nextData(0));
        if (hole > disk.size()) {
          throw new AssertionError("a hole at " + hole);
        }
      }
      image.notes();
      return disk.read(0, (int) Math.min(disk.size(), MAX_READ));
    } catch (MalformedException | UnsupportedException | BackingNotAllowedException e) {
      return new byte[0];
    }
  }

  /**
   * Tries many random mutations, most of them in the first {@code head} bytes.
   *
   * @param rounds the number of rounds in long mode; otherwise a quarter of them are run
   * @param repair recomputes the checksums; applied in half of the rounds
   */
  public static void damage(
      byte[] valid, String format, int rounds, int head, Consumer<byte[]> repair)
      throws IOException {
    Random random = Qemu.random();
    int sampled = Boolean.getBoolean("intarsia.long") ? rounds : rounds / 4;
    for (int i = 0; i < sampled; i++) {
      byte[] damaged = valid.clone();
      for (int j = random.nextInt(3); j >= 0; j--) {
        int range = random.nextInt(4) == 0 ? damaged.length : head;
        damaged[random.nextInt(range)] = (byte) random.nextInt(256);
      }
      if (random.nextBoolean()) {
        repair.accept(damaged);
      }
      tryToRead(damaged, format);
    }
  }

  /** Asserts that a truncated image is either read correctly or rejected. */
  public static void truncate(byte[] valid, String format, int rounds) throws IOException {
    Random random = Qemu.random();
    byte[] disk = tryToRead(valid, format);
    if (disk.length == 0) {
      throw new AssertionError("the sound image was refused");
    }
    for (int i = 0; i < rounds; i++) {
      byte[] read = tryToRead(Arrays.copyOf(valid, random.nextInt(valid.length)), format);
      if (read.length != 0 && !Arrays.equals(read, disk)) {
        throw new AssertionError("a truncated image gave a wrong disk");
      }
    }
  }
}
