package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.cli.Polling;
import io.intarsia.cli.Run;
import io.intarsia.cluster.TestCluster;
import io.intarsia.live.AutoCommits;
import io.intarsia.live.LiveImages;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose disk is smaller than what its VM writes. */
@Tag("root")
@Tag("daemon")
@Tag("slow")
@Needs(Privilege.MOUNT)
class FullHostTest {
  private static final int MIB = 1 << 20;
  private static final int DISK_MIB = 64;

  @TempDir Path home = Path.of("");

  private Path small = Path.of("");
  private int writtenMib;

  @BeforeEach
  void mount() throws Exception {
    small = Files.createDirectory(home.resolve("small"));
    assertThat(run("mount", "-t", "tmpfs", "-o", "size=32M", "small", small.toString())).isTrue();
  }

  @AfterEach
  void unmount() throws Exception {
    run("umount", "--lazy", small.toString());
  }

  private static boolean run(String... command) throws Exception {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }

  @Test
  void commitsWhateverHasFilledTheDisk() throws Exception {
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      Run.good(home, "--store", cluster.host(store, home.resolve("other")).toString(), "init");
      try (SimulatedNode node =
          new SimulatedNode(cluster, store, small.resolve("node"), Duration.ZERO)) {
        LiveImages images = node.running().images;
        images.createEmpty("vm", DISK_MIB * MIB);
        try (WritableDisk disk = images.open("vm")) {
          writeUntilRefused(disk);
          commitEarly(node);

          writeUntilRefused(disk);
          fillWithOtherFiles();
          assertThatThrownBy(() -> write(disk)).matches(Errno::isFull);
          commitEarly(node);
          write(disk);
          for (int mib = 0; mib < writtenMib; mib++) {
            assertThat(disk.read((long) mib * MIB, MIB)).isEqualTo(contents(mib));
          }
        }
      }
    }
  }

  private void writeUntilRefused(WritableDisk disk) {
    int before = writtenMib;
    assertThatThrownBy(
            () -> {
              while (writtenMib < DISK_MIB) {
                write(disk);
              }
            })
        .matches(Errno::isFull)
        .hasMessageContaining("commit this host's live images");
    assertThat(writtenMib - before).isGreaterThan(8);
  }

  private void write(WritableDisk disk) throws IOException {
    disk.write((long) writtenMib * MIB, contents(writtenMib), 0, MIB);
    writtenMib++;
  }

  private static byte[] contents(int mib) {
    byte[] bytes = new byte[MIB];
    new Random(mib).nextBytes(bytes);
    return bytes;
  }

  /** Stops at the first refusal, or when the node has made room. */
  private void fillWithOtherFiles() throws IOException {
    Path reserve = small.resolve("node/local/reserve");
    long pages = small.toFile().getUsableSpace() / 4096;
    assertThat(reserve).exists();
    try (OutputStream out = Files.newOutputStream(small.resolve("filler"))) {
      for (long page = 0; page < pages; page++) {
        out.write(new byte[4096]);
      }
    } catch (IOException e) {
      assertThat(e).matches(Errno::isFull);
    }
    Polling.eventually(() -> !Files.exists(reserve));
  }

  private static void commitEarly(SimulatedNode node) throws IOException {
    LiveImages images = node.running().images;
    try (AutoCommits _ =
        AutoCommits.start(
            node.running().library, images, Duration.ofDays(1), List::of, node.log::add)) {
      Polling.eventually(() -> images.find("vm").writtenBytes() == 0);
    }
    assertThat(node.log).noneMatch(line -> line.contains("cannot commit"));
  }
}
