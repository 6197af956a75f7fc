package io.intarsia.interop.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server recognizes the copies that real clients make, and keeps them out of its cache. */
@Tag("slow")
class NbdCopyTest {
  private static final int EXTENTS = 6;
  private static final int EXTENT_BYTES = 7 << 20;
  private static final long DATA_BYTES = (long) EXTENTS * EXTENT_BYTES;

  /** What libvirt starts for {@code restore --move-to}. */
  private static final String BLOCK_JOB =
      """
      truncate -r disk.raw copy.raw; mkfifo events
      { echo '{"execute": "qmp_capabilities"} {"execute": "blockdev-mirror", "arguments":
          {"job-id": "j", "device": "from", "target": "to", "sync": "full", "buf-size": 4194304}}'
        grep -q -e BLOCK_JOB_ -e error; echo '{"execute": "quit"}'; cat >/dev/null
      } <events | qemu-storage-daemon --chardev stdio,id=c --monitor chardev=c >events \
        --blockdev "raw,node-name=from,file.driver=nbd,file.server.type=unix,file.server.path=$unixsocket" \
        --blockdev file,node-name=to,filename=copy.raw
      """;

  @TempDir private Path directory;
  private Cli cli;

  @BeforeEach
  void store() throws IOException {
    Random random = new Random(1);
    byte[] bytes = new byte[EXTENT_BYTES];
    try (var disk = new RandomAccessFile(directory.resolve("disk.raw").toFile(), "rw")) {
      for (long i = 0; i < EXTENTS; i++) {
        random.nextBytes(bytes);
        disk.seek(i * ((30 << 20) + 4096));
        disk.write(bytes);
      }
    }
    cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", directory.resolve("disk.raw"), "disk");
    cli.good("clone", "disk", "vm");
  }

  private void serve(String script) {
    cli.good("nbd", "live/vm", "--run", "cd '" + directory + "'; " + script);
  }

  private long cachedBytes() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
      return files
          .filter(file -> file.startsWith(directory.resolve("store/read-cache")))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  @ParameterizedTest(name = "client {index}")
  @ValueSource(
      strings = {
        "qemu-img convert -f raw -O raw \"$uri\" copy.raw",
        "nbdcopy --connections 4 --threads 4 \"$uri\" copy.raw",
        BLOCK_JOB
      })
  void aCopyIsNotCached(String client) throws IOException {
    serve(client);
    assertThat(Files.mismatch(directory.resolve("copy.raw"), directory.resolve("disk.raw")))
        .isEqualTo(-1);
    assertThat(cachedBytes()).isLessThan(DATA_BYTES / 10);
  }

  @Test
  void aGuestsRepeatedReadsAreCached() throws IOException {
    serve(
        "for i in $(seq 471); do echo read $((i % 157))M 1M; done | qemu-io -r -f raw \"$uri\" >/dev/null");
    assertThat(cachedBytes()).isGreaterThan(DATA_BYTES / 10);
  }
}
