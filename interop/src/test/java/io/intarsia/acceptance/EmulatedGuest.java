package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.locks.LockSupport;

/**
 * A VM of {@code intarsia run}. Its boot sector copies itself to the next 4 KiB block at every
 * fourth timer tick, and halts at the first error.
 */
record EmulatedGuest(Cli cli, Path key, Path directory) {
  private static final byte[] CODE =
      HexFormat.of()
          .parseHex(
              "31c08ed8fbf4f4f4f4668306257c08be1d7cb80043b280cd1373e9faf4"
                  + "10000100007c00000800000000000000");

  /** Lasts for four hours. */
  private static final int DISK_BYTES = 256 << 20;

  private static final int BLOCK = 4096;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  ServingProcess create() throws IOException {
    Path disk = Files.write(directory.resolve("boot.raw"), CODE);
    Images.resize(disk, DISK_BYTES);
    Images.put(new byte[] {0x55, (byte) 0xaa}, disk, 510);
    cli.good("--key-file=" + key, "checkin", disk, "boot");
    cli.good("--key-file=" + key, "clone", "boot", "emulated");
    return ServingProcess.vm(cli, key, "emulated");
  }

  /** Waits for a write, which shows that the guest has had no error. */
  void awaitWrite() throws IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (int before = countWrites(); countWrites() == before; LockSupport.parkNanos(200_000_000)) {
      assertThat(deadline - System.nanoTime()).as("the VM writes").isPositive();
    }
  }

  /** Commits the disk, and asserts that its writes have no gap. */
  int countWrites() throws IOException {
    Path out = directory.resolve("emulated.raw");
    Files.deleteIfExists(out);
    cli.good("--key-file=" + key, "commit", "emulated", "boot");
    cli.good("--key-file=" + key, "checkout", "boot", out);
    StringBuilder blocks = new StringBuilder();
    try (RandomAccessFile file = new RandomAccessFile(out.toFile(), "r")) {
      for (int at = 2 * BLOCK; at < DISK_BYTES; at += BLOCK) {
        file.seek(at);
        blocks.append(file.read() == CODE[0] ? 'w' : '-');
      }
    }
    assertThat(blocks.indexOf("-w")).as("the first lost write").isNegative();
    return blocks.lastIndexOf("w") + 1;
  }
}
