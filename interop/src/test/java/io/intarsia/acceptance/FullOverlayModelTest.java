package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.file.HostFileSystem;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sends random requests to a live image while the host's file system fills up, with kills and power
 * failures in between, and compares it with a {@link SectorModel}.
 */
@Tag("root")
class FullOverlayModelTest {
  private static final int DISKS = Sample.count(2, 30);
  private static final int POWER_FAILURES = 4;
  private static final int MAX_STEPS = 50;
  private static final int BLOCK = 4096;
  private static final int SIZE = 8 << 20;

  /** An encrypted layer splits a request of this size. */
  private static final int MAX_REQUEST_BYTES = 200 << 10;

  @TempDir Path directory = Path.of("");
  private final Random random = Sample.varyingRandom(47);
  private int failures;

  @ParameterizedTest
  @CsvSource({
    "mke2fs -q -F -t ext4 -b 4096 -m 0, 0",
    "mke2fs -q -F -t ext4 -b 1024 -m 0, 64",
    "mkfs.xfs -q --unsupported, 0",
    "mkfs.xfs -q --unsupported, 64",
  })
  void losesNoAcknowledgedRequest(String format, int keyBytes) {
    Kernel.required();
    byte[] key = new byte[keyBytes];
    random.nextBytes(key);
    for (int i = 0; i < DISKS; i++) {
      Tool.script(directory, "rm -f image; truncate -s 48M image; " + format + " image");
      SectorModel model = new SectorModel(SIZE);
      byte[] base = model.nextData(SIZE / 4); // the rest is a hole
      model.acknowledged(0, base);
      model.flushed();
      for (int boot = 0; boot <= POWER_FAILURES; boot++) {
        int steps = boot == POWER_FAILURES ? 0 : random.nextInt(MAX_STEPS / 2, MAX_STEPS);
        Kernel.mounted(
            directory.resolve("image"),
            "loop",
            point -> new Host(point, model, base, key).run(steps));
      }
    }
    assertThat(failures).as("requests that failed").isPositive();
  }

  @FunctionalInterface
  private interface Request {
    void run() throws IOException;
  }

  /** The host, from its boot to the next power failure. */
  private final class Host {
    private final Path point;
    private final Path layers;
    private final Path filler;
    private final SectorModel model;
    private final byte[] base;
    private final byte[] key;

    /** All but the last were killed: they are not used, and closed only after the power failure. */
    private final List<LayeredDisk> opened = new ArrayList<>();

    private boolean isFull;
    private int topLayer;

    Host(Path point, SectorModel model, byte[] base, byte[] key) {
      this.point = point;
      this.layers = point.resolve("layers");
      this.filler = point.resolve("filler");
      this.model = model;
      this.base = base;
      this.key = key;
    }

    void run(int steps) {
      try {
        release(SIZE);
        if (Files.notExists(layers)) {
          LayeredDisk.create(Files.createDirectory(layers), SIZE, key);
        }
        HostFileSystem.sync(point);
        open();
        for (int i = 0; i < steps; i++) {
          step();
        }
        if (random.nextBoolean()) {
          flush();
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        cutPower();
      }
    }

    private void open() throws IOException {
      opened.add(LayeredDisk.open(layers, 0, new MemorySource("base", base), key));
      model.checkRecovered(disk().read(0, SIZE));
    }

    private LayeredDisk disk() {
      return opened.getLast();
    }

    private void step() throws IOException {
      int unit = random.nextBoolean() ? BLOCK : SectorModel.SECTOR;
      int length = unit * random.nextInt(1, MAX_REQUEST_BYTES / unit);
      int offset = unit * random.nextInt((SIZE - length) / unit + 1);
      switch (random.nextInt(24)) {
        case 0, 1 -> open(); // as after a kill
        case 2 -> flush();
        case 3 -> seal();
        case 4 -> writeBack();
        case 5 -> {
          release(SIZE);
          isFull = false;
        }
        case 6, 7, 8, 9, 10 -> fill();
        case 11, 12 -> zero(offset, length);
        default -> {
          if (!write(offset, length)) {
            followFailure(offset, length);
          }
        }
      }
      model.check(offset, disk().read(offset, length));
    }

    private void followFailure(int offset, int length) throws IOException {
      writeBack();
      release(random.nextInt(3) * 8L * BLOCK);
      switch (random.nextInt(6)) {
        case 0 -> write(offset, length);
        case 1 -> write(offset, SectorModel.SECTOR);
        case 2 -> {
          seal();
          zero(offset, length);
        }
        default -> zero(offset, length);
      }
    }

    private boolean write(int offset, int length) throws IOException {
      byte[] bytes = random.nextInt(8) == 0 ? new byte[length] : model.nextData(length);
      return change(offset, bytes, () -> disk().write(offset, bytes, 0, length));
    }

    private void zero(int offset, int length) throws IOException {
      change(offset, new byte[length], () -> disk().zero(offset, length));
    }

    private boolean change(int offset, byte[] bytes, Request request) throws IOException {
      if (succeeds(request)) {
        model.acknowledged(offset, bytes);
        return true;
      }
      model.failed(offset, bytes);
      failures++;
      return false;
    }

    private boolean succeeds(Request request) throws IOException {
      try {
        request.run();
        return true;
      } catch (IOException e) {
        if (!isFull || e instanceof SyncFailedException) {
          throw e;
        }
        return false;
      }
    }

    /** A flush needs no space. */
    private void flush() throws IOException {
      disk().flush();
      model.flushed();
    }

    private void seal() throws IOException {
      if (succeeds(disk()::seal)) {
        model.flushed();
      }
    }

    /** The kernel may write any file back at any time. */
    private void writeBack() throws IOException {
      while (Files.exists(layers.resolve(Integer.toString(topLayer + 1)))) {
        topLayer++;
      }
      for (String name : List.of("unflushed", "data-0")) {
        if (random.nextInt(4) > 0) {
          try (SparseFile file = SparseFile.open(layers.resolve(topLayer + "/" + name))) {
            file.sync();
          }
        }
      }
    }

    /** Leaves at most enough space for one request. */
    private void fill() throws IOException {
      isFull = true;
      try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
        file.seek(file.length());
        for (byte[] bytes : List.of(new byte[1 << 20], new byte[BLOCK])) {
          boolean hasRoom = true;
          while (hasRoom) {
            hasRoom = succeeds(() -> file.write(bytes));
          }
        }
      }
      release(random.nextInt(MAX_REQUEST_BYTES));
    }

    private void release(long bytes) throws IOException {
      try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
        file.setLength(Math.max(0, file.length() - bytes) / BLOCK * BLOCK);
        file.getFD().sync();
      }
    }

    /** The kernel discards all unsynced data, and fails further writes. */
    private void cutPower() {
      Tool.run("xfs_io", "-x", "-c", "shutdown", point);
      model.lostPower();
      for (LayeredDisk disk : opened) {
        try {
          disk.close();
        } catch (IOException expected) {
          // It cannot flush, but has closed its files.
        }
      }
    }
  }
}
