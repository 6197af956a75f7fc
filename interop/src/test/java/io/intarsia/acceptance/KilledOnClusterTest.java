package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.TestCluster;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A check-in or gc that is killed while it writes small frames to an encrypted cluster loses
 * nothing, as another host sees it.
 */
@Tag("daemon")
@Tag("kill")
class KilledOnClusterTest {
  private static final int ROUNDS = Sample.count(1, 8);
  private static final int TABLE_BYTES = 32 << 20;

  @TempDir Path directory = Path.of("");
  private final Random random = Sample.varyingRandom(1);
  private final byte[] table = new byte[TABLE_BYTES];

  @Test
  void keepsLatestVersionAfterKilledCheckInOrGc() throws Exception {
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      Cli one = Cli.at(cluster.host(store, directory.resolve("one")));
      Cli other = Cli.at(cluster.host(store, directory.resolve("other")));
      String key = "--key-file=" + Files.write(directory.resolve("key"), TestKeys.hexadecimal(1));
      one.good(key, "init", "--encrypt");
      one.good(key, "config", "undelete.days", "0");
      for (int at = 0; at < table.length; at += 64) {
        table[at] = (byte) (1 + random.nextInt(255));
      }
      one.good(key, "checkin", nextDisk(), "db");
      for (int round = 0; round < ROUNDS; round++) {
        Path disk = nextDisk();
        killWhileReading(cluster, one.start(key, "checkin", disk, "db"));
        int newest = other.json(key, "checkin", disk, "db").get("version").intValue();
        other.good(key, "remove", "db@" + (newest - 1));
        if (round % 2 == 1) {
          killWhileReading(cluster, one.start(key, "gc"));
        }
        other.good(key, "gc");
        Path out = directory.resolve("out.raw");
        other.good(key, "checkout", "db", out);
        assertThat(Files.mismatch(disk, out)).isEqualTo(-1);
        Files.delete(out);
        other.good(key, "verify");
      }
    }
  }

  /** Changes a byte in a random half of the table's chunks. */
  private Path nextDisk() throws IOException {
    for (int chunk = 0; chunk < table.length; chunk += 1 << 16) {
      table[chunk + random.nextInt(1 << 16)] += (byte) random.nextInt(2);
    }
    Path tree = Files.createDirectories(directory.resolve("tree"));
    Files.write(tree.resolve("table"), table);
    Files.deleteIfExists(directory.resolve("disk.raw"));
    return Images.ext(directory.resolve("disk.raw"), "-t ext4", tree, "48M");
  }

  /** Kills a command at a random moment after its first read from the bucket. */
  private void killWhileReading(TestCluster cluster, Cli.Running running) throws Exception {
    long sent = cluster.sentBytes();
    while (cluster.sentBytes() == sent && !running.process().waitFor(5, TimeUnit.MILLISECONDS)) {}
    running.process().waitFor(random.nextInt(2000), TimeUnit.MILLISECONDS);
    running.process().destroyForcibly();
    Cli.end(running);
  }
}
