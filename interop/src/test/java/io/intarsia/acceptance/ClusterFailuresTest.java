package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.TestBucket;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts lose nothing while the database of their cluster fails; the script judges. */
@Tag("daemon")
class ClusterFailuresTest {
  private static final boolean LONG = Boolean.getBoolean("intarsia.long");
  private static final int HOSTS = LONG ? 4 : 2;
  private static final int FAILURES = LONG ? 20 : 1;
  private static final int SECONDS_BETWEEN = LONG ? 30 : 4;
  private static final int SECONDS_AFTER = LONG ? 30 : 1;

  @TempDir Path directory = Path.of("");

  @Test
  void whatWasConfirmedIsThereAfterFailures() throws IOException {
    try (TestDatabase database = new TestDatabase();
        TestBucket bucket = new TestBucket()) {
      Path cluster =
          Files.writeString(
              directory.resolve("cluster.toml"),
              """
              [s3]
              endpoint = "%s"
              bucket = "images"
              access-key = "key"
              secret-key = "secret"
              [database]
              url = "%s"
              user = "intarsia"
              password = ""
              """
                  .formatted(bucket.address(), database.create()));
      Cli.create(cluster);
      String failure = database.failure();
      String faults =
          IntStream.rangeClosed(1, FAILURES)
              .mapToObj(number -> number * SECONDS_BETWEEN + " " + failure + "\n")
              .collect(Collectors.joining());
      Tool done =
          Tool.start(
              Duration.ofHours(1),
              true,
              "env",
              "INTARSIA_COMMAND=" + Cli.program(directory),
              "HOSTS=" + HOSTS,
              "REST=" + SECONDS_AFTER,
              "TMPDIR=" + directory,
              Path.of("cluster/failures.sh").toAbsolutePath(),
              cluster,
              Files.writeString(directory.resolve("faults"), faults));
      assertThat(done.status()).as(done.text()).isZero();
      assertThat(done.text()).doesNotContain("\n0 confirmed versions");
    }
  }
}
