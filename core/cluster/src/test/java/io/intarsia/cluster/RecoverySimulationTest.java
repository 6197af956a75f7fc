package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills writers and repairs at random requests, delivers their uploads late, and loses or restores
 * the database, also in the middle of a command. No acknowledged change may be undone.
 */
@Tag("daemon")
@Tag("slow")
class RecoverySimulationTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int STEPS = Boolean.getBoolean("intarsia.long") ? 300 : 30;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void acknowledgedChangesSurvive(boolean isEncrypted, @TempDir Path directory) throws Exception {
    System.out.println("seed " + SEED);
    try (TestDatabase server = new TestDatabase();
        GatedCluster cluster = new GatedCluster(server, directory, isEncrypted)) {
      new Simulation(server, cluster, isEncrypted).run();
    }
  }

  private static final class Simulation {
    private final TestDatabase server;
    private final GatedCluster cluster;
    private final boolean isEncrypted;
    private final Random random;
    private final List<Path> dumps = new ArrayList<>();
    private final Set<Integer> removed = new HashSet<>();
    private final Set<String> revoked = new HashSet<>();
    private final List<IoConsumer<Library>> commands;
    private final IoConsumer<Library> repair = GatedCluster::repair;

    /** The requests of each command's last complete run, from which the fatal one is drawn. */
    private final Map<IoConsumer<Library>, Integer> lengths = new HashMap<>();

    private int step;
    private int tokensStep;
    private String grantee = "user0.test";

    Simulation(TestDatabase server, GatedCluster cluster, boolean isEncrypted) {
      this.server = server;
      this.cluster = cluster;
      this.isEncrypted = isEncrypted;
      this.random = new Random(isEncrypted ? ~SEED : SEED);
      this.commands =
          List.of(
              cluster::checkIn,
              cluster::checkIn,
              this::replaceTokens,
              this::moveAccess,
              this::removeAndCollect,
              this::rewrite);
    }

    void run() throws IOException {
      dumps.add(server.dump(cluster.database));
      for (IoConsumer<Library> command : commands) {
        complete(command);
      }
      complete(repair);
      for (step = 1; step <= STEPS; step++) {
        IoConsumer<Library> command = commands.get(random.nextInt(commands.size()));
        switch (random.nextInt(8)) {
          case 0 -> replaceDatabaseDuring(command);
          case 1 -> failOverDuring(command);
          case 2, 3 -> complete(command);
          default -> kill(command);
        }
        if (random.nextInt(5) == 0) {
          dumps.add(server.dump(cluster.database));
        }
        if (random.nextInt(4) == 0 || step == STEPS) {
          recover();
        }
      }
    }

    private String host() {
      return "host" + (random.nextInt(5) == 0 ? step : random.nextInt(2));
    }

    private void replaceTokens(Library library) throws IOException {
      GatedCluster.write("tokens", Integer.toString(step)).accept(library);
      tokensStep = step;
    }

    private void moveAccess(Library library) throws IOException {
      String next = "user" + (step + 1) + ".test";
      library.changeAccess(
          GatedCluster.IMAGE,
          List.of(new AccessGrant(grantee, null), new AccessGrant(next, AccessRight.READ)));
      revoked.add(grantee);
      grantee = next;
    }

    private void removeAndCollect(Library library) throws IOException {
      if (cluster.disks.size() > 1) {
        int version = cluster.disks.pollFirstEntry().getKey();
        library.remove(new ImageReference(GatedCluster.IMAGE, version), false);
        removed.add(version);
      }
      GatedCluster.gc(library);
    }

    private void rewrite(Library library) throws IOException {
      if (isEncrypted) {
        library.rotateKey();
        library.reencrypt(Progress.none());
      } else {
        library.rebuildIndex(Progress.none());
      }
    }

    private void complete(IoConsumer<Library> command) throws IOException {
      lengths.put(command, cluster.requests(host(), command).size());
    }

    /** Half of the deaths are at or just after a request for the log, which few requests are. */
    private void kill(IoConsumer<Library> command) throws IOException {
      boolean isAtLog = random.nextBoolean();
      AtomicInteger logRequests =
          new AtomicInteger(isAtLog ? 1 + random.nextInt(1 + random.nextInt(8)) : 0);
      AtomicInteger left =
          new AtomicInteger(random.nextInt(isAtLog ? 3 : lengths.getOrDefault(command, 1)));
      cluster.gate(request ->
          logRequests.addAndGet(request.contains("recovery") ? -1 : 0) > 0
              || left.decrementAndGet() >= 0);
      attempt(command, () -> left.get() < 0);
    }

    private void replaceDatabaseDuring(IoConsumer<Library> command) throws IOException {
      AtomicInteger uploads = new AtomicInteger(1 + random.nextInt(1 + random.nextInt(6)));
      FutureTask<Boolean> disaster =
          new FutureTask<>(() -> {
            if (random.nextBoolean()) {
              server.restore(cluster.database, server.dump(cluster.database));
            } else {
              replaceDatabase();
            }
            try (ClusterLocation location = new ClusterLocation(cluster.settings("operator"))) {
              return location.recover(false).isEmpty();
            }
          });
      cluster.gate(request -> {
        if (request.startsWith("PUT") && uploads.decrementAndGet() == 0) {
          disaster.run();
        }
        return true;
      });
      attempt(command, () -> uploads.get() <= 0);
      if (uploads.get() <= 0) {
        assertThat(disaster).succeedsWithin(Duration.ofMinutes(2));
        cluster.run(host(), this::assertNothingUndone);
      }
    }

    /** The standby lacks what was committed between two uploads. */
    private void failOverDuring(IoConsumer<Library> command) throws IOException {
      AtomicInteger uploads = new AtomicInteger(-random.nextInt(3));
      int lag = 1 + random.nextInt(4);
      FutureTask<Path> standby = new FutureTask<>(() -> server.dump(cluster.database));
      FutureTask<List<String>> failover =
          new FutureTask<>(() -> {
            server.restore(
                cluster.database,
                standby.get(),
                GatedCluster.FAILOVER + "; update intarsia_lock set holder = null");
            try (ClusterLocation location = new ClusterLocation(cluster.settings("operator"))) {
              return location.recover(false);
            }
          });
      cluster.gate(request -> {
        if (request.startsWith("PUT")) {
          int number = uploads.getAndIncrement();
          if (number == 0) {
            standby.run();
          } else if (number == lag) {
            failover.run();
          }
        }
        return true;
      });
      attempt(command, () -> uploads.get() > lag);
      if (uploads.get() > lag) {
        assertThat(failover).succeedsWithin(Duration.ofMinutes(2));
        cluster.run(host(), this::assertNothingUndone);
      }
    }

    private void attempt(IoConsumer<Library> command, BooleanSupplier mayFail) throws IOException {
      try {
        cluster.run(host(), command);
      } catch (IOException e) {
        if (!mayFail.getAsBoolean()) {
          throw e;
        }
      }
      cluster.gate(_ -> true);
      cluster.sql(
          "do $$ begin update intarsia_lock set holder = null; update intarsia_session set until ="
              + " 'epoch'; exception when undefined_table then null; end $$");
    }

    private void replaceDatabase() throws IOException {
      if (random.nextInt(3) == 0) {
        server.lose(cluster.database);
      } else {
        server.restore(
            cluster.database,
            random.nextBoolean() ? dumps.getLast() : dumps.get(random.nextInt(dumps.size())));
      }
    }

    private void recover() throws IOException {
      replaceDatabase();
      try {
        cluster.run(host(), this::assertNothingUndone);
        cluster.run(host(), GatedCluster::gc);
      } catch (ClusterException e) {
        assertThat(e).hasMessageContaining("intarsia repair");
      }
      if (random.nextBoolean()) {
        kill(repair);
      }
      if (random.nextBoolean()) {
        deliverLateUploads();
      }
      complete(repair);
      deliverLateUploads();
      cluster.run(host(), this::assertNothingUndone);
    }

    private void deliverLateUploads() {
      cluster.bucket.objects.putAll(cluster.bucket.refusedUploads);
      cluster.bucket.refusedUploads.clear();
    }

    private void assertNothingUndone(Library library) throws IOException {
      assertThat(GatedCluster.tokens(library)).asInt().isGreaterThanOrEqualTo(tokensStep);
      assertThat(library.image(GatedCluster.IMAGE).details().access().keySet())
          .noneMatch(revoked::contains);
      assertThat(library.versions(GatedCluster.IMAGE))
          .noneMatch(version -> removed.contains(version.version()));
      cluster.assertIntact(library);
    }
  }
}
