package io.intarsia.acceptance;

import static io.intarsia.acceptance.OverlayWriter.SECTOR;
import static io.intarsia.acceptance.OverlayWriter.SECTORS;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.acceptance.OverlayWriter.Kind;
import io.intarsia.acceptance.OverlayWriter.Request;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A live image keeps completed writes when its process is killed, and flushed writes when the power
 * fails. Every other block has either its old or its new content.
 */
@Tag("kill")
@Tag("disk")
class KilledOverlayTest {
  private static final int KILLS = Sample.count(4, 200);
  private static final int MAX_MILLIS = 250;
  private static final int SECTORS_PER_BLOCK = 4096 / SECTOR;

  @TempDir Path directory = Path.of("");
  private final Random random = Sample.varyingRandom(31);

  /** The marker value of each sector. */
  private long[] marks = new long[0];

  private int firstNumber = 1;

  /**
   * The progress of a writer process before it ended.
   *
   * @param done the last request that succeeded for certain
   * @param flushed the last one of these that was a flush, or 0
   */
  private record Run(long seed, int firstNumber, int done, int flushed) {}

  @ParameterizedTest
  @ValueSource(ints = {0, 64})
  void keepsCompletedWritesAfterKill(int keyBytes) throws IOException {
    byte[] key = new byte[keyBytes];
    random.nextBytes(key);
    OverlayWriter.create(directory, key);
    marks = read(directory);
    for (int i = 0; i < KILLS; i++) {
      Run run = write(directory, () -> {});
      check(directory, run, run.done);
      assertThat(directory.resolve("errors")).isEmptyFile();
    }
    assertThat(firstNumber).isGreaterThan(KILLS);
  }

  /** The kernel discards unsynced data, as in a power failure. */
  @ParameterizedTest
  @ValueSource(strings = {"mkfs.xfs -q --unsupported", "mke2fs -q -F -t ext4"})
  @Tag("root")
  void keepsFlushedWritesAfterPowerFailure(String format) throws IOException {
    Kernel.required();
    Path disk = directory.resolve("disk");
    Tool.script(directory, "truncate -s 128M disk; " + format + " disk");
    List<Run> runs = new ArrayList<>();
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          try {
            OverlayWriter.create(point, new byte[0]);
            marks = read(point);
            Tool.run("sync", "-f", point);
            runs.add(write(point, () -> Tool.run("xfs_io", "-x", "-c", "shutdown", point)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          try {
            check(point, runs.getFirst(), runs.getFirst().flushed);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Runs a writer process for a random time, then kills it. */
  private Run write(Path location, Runnable crash) throws IOException {
    long seed = random.nextLong();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Xmx100m",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path", "")),
                OverlayWriter.class.getName(),
                location.toString(),
                Long.toString(seed),
                Integer.toString(firstNumber))
            .redirectError(directory.resolve("errors").toFile())
            .start();
    int done = 0;
    int flushed = 0;
    try (BufferedReader numbers = process.inputReader()) {
      while (flushed == 0) {
        done = Integer.parseInt(numbers.readLine());
        flushed = Math.max(-done, 0);
      }
      LockSupport.parkNanos(random.nextLong(MAX_MILLIS * 1_000_000L));
      crash.run();
      process.toHandle().destroyForcibly(); // keeps its output readable
      for (String line = numbers.readLine(); line != null; line = numbers.readLine()) {
        done = Integer.parseInt(line);
        flushed = Math.max(-done, flushed);
      }
    }
    process.onExit().join();
    return new Run(seed, firstNumber, Math.abs(done), flushed);
  }

  /**
   * Replays the requests on the markers, and compares them with the disk.
   *
   * @param kept the last request whose result must be there
   */
  private void check(Path location, Run run, int kept) throws IOException {
    List<List<long[]>> states = new ArrayList<>();
    Random requests = new Random(run.seed);
    int number = run.firstNumber;
    for (boolean running = true; running; number++) {
      Request request = Request.next(number, requests);
      boolean changes = request.kind() == Kind.WRITE || request.kind() == Kind.ZERO;
      for (int i = 0; changes && i < request.count(); i++) {
        marks[request.sector() + i] = request.mark(request.sector() + i);
      }
      if (number == kept) {
        for (int block = 0; block * SECTORS_PER_BLOCK < SECTORS; block++) {
          states.add(new ArrayList<>(List.of(block(marks, block))));
        }
      } else if (number > kept && changes) {
        int last = (request.sector() + request.count() - 1) / SECTORS_PER_BLOCK;
        for (int block = request.sector() / SECTORS_PER_BLOCK; block <= last; block++) {
          states.get(block).add(block(marks, block));
        }
      }
      running = number <= run.done || request.kind() != Kind.FLUSH;
    }
    marks = read(location);
    firstNumber = number;
    for (int block = 0; block < states.size(); block++) {
      assertThat(states.get(block)).as("block %d of %s", block, run).contains(block(marks, block));
    }
  }

  private static long[] block(long[] marks, int block) {
    return Arrays.copyOfRange(
        marks, block * SECTORS_PER_BLOCK, Math.min(SECTORS, (block + 1) * SECTORS_PER_BLOCK));
  }

  private static long[] read(Path location) throws IOException {
    try (LayeredDisk disk = OverlayWriter.open(location)) {
      byte[] bytes = disk.read(0, (int) disk.size());
      long[] marks = new long[SECTORS];
      for (int i = 0; i < bytes.length; i += Long.BYTES) {
        long mark = LittleEndian.i64(bytes, i);
        if (i % SECTOR != 0 && marks[i / SECTOR] != mark) {
          throw new AssertionError("sector " + i / SECTOR + " is torn");
        }
        marks[i / SECTOR] = mark;
      }
      return marks;
    }
  }
}
