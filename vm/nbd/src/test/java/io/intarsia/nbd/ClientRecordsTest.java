package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.backup.JobProcess;
import io.intarsia.live.client.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lifetime of records. {@code NbdReconnectTest} covers local processes with QEMU. */
class ClientRecordsTest {
  private static final ClientRecords.Key REMOTE = key("192.0.2.7", "");

  @TempDir Path directory = Path.of("");
  private final List<String> log = new ArrayList<>();
  private Instant now = Instant.ofEpochSecond(1_000_000);

  private static ClientRecords.Key key(String host, String process) {
    return new ClientRecords.Key(new Peer("192.0.2.1:10809", host, process), "debian");
  }

  private ClientRecords restart() {
    return new ClientRecords(directory.resolve("nbd"), () -> now, log::add);
  }

  /** A server that is killed sees no disconnect. */
  @ParameterizedTest
  @CsvSource({"REQUESTED,,", "CLOSED,disk,", "INTERRUPTED,disk,disk", ",disk,disk"})
  void remembersAHostWhileItMayReconnect(
      @Nullable Disconnect how, @Nullable String soon, @Nullable String later) throws IOException {
    ClientRecords first = restart();
    first.connect(REMOTE, "disk");
    first.connect(REMOTE, "disk");
    first.disconnect(REMOTE, Disconnect.REQUESTED);
    if (how != null) {
      first.disconnect(REMOTE, how);
    }
    ClientRecords second = restart();
    second.connect(REMOTE, "disk"); // another program on that host
    second.disconnect(REMOTE, Disconnect.REQUESTED);
    assertThat(restart().diskId(REMOTE)).isEqualTo(soon);
    assertThat(restart().diskId(key("192.0.2.8", ""))).isNull();
    now = now.plus(Duration.ofDays(400));
    assertThat(restart().diskId(REMOTE)).isEqualTo(later);
  }

  @Test
  void deletesTheRecordsOfEndedProcessesAndEarlierBoots() throws IOException {
    String here = "boot " + JobProcess.bootId();
    ClientRecords.Key running = key(here, JobProcess.current());
    ClientRecords records = restart();
    records.connect(running, "disk");
    records.connect(key(here, JobProcess.current() + "0"), "disk");
    records.connect(key("boot earlier", ""), "disk");
    restart().connect(REMOTE, "disk");
    try (Stream<Path> files = Files.list(directory.resolve("nbd"))) {
      assertThat(files).containsExactlyInAnyOrder(records.file(running), records.file(REMOTE));
    }
  }

  @Test
  void warnsIfItCannotWrite() throws IOException {
    Files.createFile(directory.resolve("nbd"));
    restart().connect(REMOTE, "disk");
    assertThat(log).singleElement().asString().contains("cannot record", "'debian'");
  }
}
