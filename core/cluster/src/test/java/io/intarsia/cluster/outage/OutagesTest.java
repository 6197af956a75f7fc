package io.intarsia.cluster.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class OutagesTest {
  private final DiskServers servers = new DiskServers();
  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final AtomicInteger attempts = new AtomicInteger();

  private Outages outages(boolean servesVms) {
    return new Outages(
        "the bucket",
        Duration.ofMillis(2),
        new Outages.Policy(Duration.ZERO, servesVms, servers, Duration.ofHours(1), messages::add));
  }

  private Outages.Attempt<Integer> failing(int times, boolean isRefusal) {
    attempts.set(0);
    return _ -> {
      if (attempts.incrementAndGet() > times) {
        return attempts.get();
      }
      throw isRefusal
          ? UnavailableException.refusal("denied", new IOException())
          : UnavailableException.outage("down", new IOException());
    };
  }

  @Test
  void reportsAStalledRequestAndItsEnd() throws IOException {
    Outages outages =
        new Outages(
            "the database",
            Duration.ZERO,
            new Outages.Policy(
                Duration.ofSeconds(1), false, servers, Duration.ofMillis(10), messages::add));
    outages.run(
        Duration.ZERO,
        _ ->
            Waits.untilInterrupted(() ->
                assertThat(messages.take())
                    .isEqualTo("the database is not responding; retrying for up to 1 second")));
    assertThat(messages).containsExactly("the database is responding again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyReadsOfServedDisksOutlastTheTimeout(boolean isRefusal) throws IOException {
    Outages outages = outages(true);
    new DiskServers().started(this); // those of another store
    assertGivesUp(() -> outages.read(Duration.ZERO, failing(5, isRefusal)));
    servers.started(this);
    assertThat(outages.read(Duration.ZERO, failing(5, isRefusal))).isEqualTo(6);
    assertGivesUp(() -> outages.run(Duration.ZERO, failing(5, isRefusal)));
    assertGivesUp(() -> outages(false).read(Duration.ZERO, failing(5, isRefusal)));
    Outages.countLocks(1);
    try {
      assertGivesUp(() -> outages.read(Duration.ZERO, failing(5, isRefusal)));
    } finally {
      Outages.countLocks(-1);
    }
  }

  private static void assertGivesUp(IoAction request) {
    assertThatThrownBy(request::run)
        .isInstanceOf(ClusterException.class)
        .isNotInstanceOf(StoreException.class);
  }

  @Test
  void announcesNoRecoveryWhileARequestStillWaits() throws Exception {
    servers.started(this);
    Outages outages = outages(true);
    FutureTask<Integer> waiting =
        new FutureTask<>(() -> outages.read(Duration.ZERO, failing(Integer.MAX_VALUE, true)));
    Thread.startVirtualThread(waiting);
    assertThat(messages.take()).isEqualTo("denied; retrying for up to 24 hours");
    outages.read(Duration.ZERO, _ -> true);
    assertThat(messages).isEmpty();
    outages.close();
    assertThatThrownBy(waiting::get).hasCauseInstanceOf(ClusterException.class);
  }
}
