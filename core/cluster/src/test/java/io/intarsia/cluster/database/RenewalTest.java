package io.intarsia.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RenewalTest {
  /** A lease that could not be released would keep the thread, and all that it refers to. */
  @Test
  void endsWhenTheDatabaseIsClosed() throws InterruptedException {
    Database.Login login = new Database.Login("intarsia", "");
    Outages.Policy policy =
        new Outages.Policy(Duration.ofSeconds(3), false, new DiskServers(), Duration.ZERO, _ -> {});
    Thread thread;
    try (Database database =
        Database.of(
            "jdbc:postgresql://127.0.0.1:1/unused",
            new Credentials<>(login, () -> login, () -> {}),
            policy)) {
      new Renewal(database).start("renew-in-test", () -> false, () -> {});
      thread =
          Thread.getAllStackTraces().keySet().stream()
              .filter(each -> each.getName().equals("renew-in-test"))
              .findAny()
              .orElseThrow();
    }

    assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
  }
}
