package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Sample;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that reconnects after the server is killed finds every acknowledged write. */
@Tag("kill")
@Tag("disk")
class KilledServerTest {
  private static final int KILLS = Sample.count(3, 100);
  private static final int MAX_MILLIS = 500;

  /** Debian's Python, which has the libnbd bindings. */
  private static final String PYTHON = "/usr/bin/python3";

  /**
   * Writes and zeroes random ranges, rarely flushing, in a new part of the disk on each connection.
   * It first compares the previous part and a random one with what it wrote. The last request may
   * or may not have been applied.
   */
  private static final String CLIENT =
      """
      import nbd, random, sys, time
      random.seed(int(sys.argv[2]))
      BLOCK, PART = 4096, 4 << 20
      parts, last = [], bytearray(PART)
      while True:
          h = nbd.NBD()
          try:
              h.connect_uri(sys.argv[1])
              for part in {len(parts) - 1, random.randrange(len(parts))} if parts else ():
                  disk = h.pread(PART, part * PART)
                  for at in range(0, PART, BLOCK):
                      found = disk[at:at + BLOCK]
                      if found != parts[part][at:at + BLOCK] and (
                              part < len(parts) - 1 or found != last[at:at + BLOCK]):
                          sys.exit("part %d, byte %d is not as it was written" % (part, at))
                  parts[part] = disk
              print("whole", flush=True)
              parts.append(bytearray(PART))
              while True:
                  start = random.randrange(PART)
                  length = random.randint(1, min(PART - start, random.choice([5000, 200000])))
                  kind = random.randrange(1000)
                  data = bytes(length) if kind < 200 else random.randbytes(length)
                  last = bytearray(parts[-1])
                  last[start:start + length] = data
                  if kind < 200:
                      h.zero(length, len(parts) * PART - PART + start)
                  else:
                      h.pwrite(data, len(parts) * PART - PART + start)
                  parts[-1] = last
                  if kind == 999:
                      h.flush()
          except nbd.Error:
              time.sleep(0.01)
      """;

  @TempDir Path directory = Path.of("");

  @Test
  void keepsAcknowledgedWritesAfterServerKill() throws IOException {
    Random random = Sample.varyingRandom(32);
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("clone", "--empty", "--size", "1GiB", "vm");
    Path socket = directory.resolve("socket");
    String uri = "nbd+unix:///live/vm?socket=" + socket;
    Process client =
        new ProcessBuilder(PYTHON, "-c", CLIENT, uri, Long.toString(random.nextLong()))
            .redirectError(directory.resolve("errors").toFile())
            .start();
    try (BufferedReader clientOutput = client.inputReader()) {
      for (int i = 0; i <= KILLS; i++) {
        Cli.Running server = cli.start("nbd", "live/vm", "--listen", "unix:" + socket);
        try {
          String answer = clientOutput.readLine();
          assertThat(directory.resolve("errors")).isEmptyFile();
          assertThat(answer).isEqualTo("whole");
          LockSupport.parkNanos(random.nextLong(MAX_MILLIS * 1_000_000L));
        } finally {
          server.process().destroyForcibly();
          Cli.end(server);
        }
      }
    } finally {
      client.destroyForcibly();
    }
  }
}
