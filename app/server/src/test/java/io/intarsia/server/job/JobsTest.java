package io.intarsia.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.http.RequestGate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs of one server, and of the next one on the same store. */
class JobsTest {
  private static final Principal ANNA = new Principal("anna", Set.of(), false);
  private static final Principal BERT = new Principal("bert", Set.of(), false);
  private static final Principal ROOT = new Principal("root");

  @TempDir Path home;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);
  private LocalServices library;
  private Jobs jobs;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    jobs = server();
  }

  private Jobs server() throws IOException {
    return new Jobs(
        new RequestGate(library, _ -> ROOT, log::add),
        LocalServices.of(library).serviceFiles(),
        log::add);
  }

  @AfterEach
  void tearDown() throws IOException {
    release.countDown();
    jobs.close();
    library.close();
    assertThat(log).isEmpty();
  }

  private Job await(Job job) throws Exception {
    Job now = jobs.find(ROOT, job.id());
    while (!now.isFinished()) {
      Thread.sleep(5);
      now = jobs.find(ROOT, job.id());
    }
    return now;
  }

  @Test
  void usersSeeOwnJobsAndAdministratorsSeeAll() throws Exception {
    Job created =
        jobs.start(
            ANNA,
            "digest",
            "web",
            null,
            (_, progress) -> {
              progress.begin("reading", 10);
              progress.advance(4);
              progress.note("this is slow");
              return "{\"sha256\":\"0\"}";
            });
    Job done = await(created);
    assertThat(done.error()).isNull();
    assertThat(done.doneBytes()).isEqualTo(4);
    assertThat(jobs.result(ANNA, created.id())).isEqualTo("{\"sha256\":\"0\"}");
    assertThat(jobs.lines(ANNA, created.id(), 1))
        .extracting(JobLine::text)
        .containsExactly("reading", "this is slow", "done");
    assertThat(jobs.list(ROOT)).extracting(Job::id).containsExactly(created.id());
    assertThat(jobs.list(BERT)).isEmpty();
    assertThatThrownBy(() -> jobs.find(BERT, created.id())).hasMessageContaining("not found");
    assertThatThrownBy(() -> jobs.cancel(BERT, created.id())).hasMessageContaining("not found");
  }

  /**
   * A repeated request returns the first job, and a different one for the same target is rejected.
   * Another user's request is accepted and reveals nothing.
   */
  @Test
  void runsOneJobPerUserKindAndTarget() throws Exception {
    JobWork waiting =
        (_, _) -> {
          try {
            release.await();
          } catch (InterruptedException e) {
            throw new IOException(e);
          }
          return null;
        };
    Job first = jobs.start(ANNA, "checkin", "web", "form1", waiting);
    assertThat(jobs.start(ANNA, "checkin", "web", "form1", waiting).id()).isEqualTo(first.id());
    assertThatThrownBy(() -> jobs.start(ANNA, "checkin", "web", "form2", waiting))
        .hasMessageContaining("'checkin web' is already running");
    assertThat(jobs.start(BERT, "checkin", "web", "form1", waiting).id()).isNotEqualTo(first.id());
    jobs.start(ROOT, "gc", "", null, waiting);
    assertThatThrownBy(() -> jobs.start(new Principal("other"), "gc", "", null, waiting))
        .hasMessageContaining("'gc' is already running");
    // Another server, or this one after a crash, sees the job as failed.
    Job lost = server().find(ANNA, first.id());
    assertThat(lost.isFinished()).isTrue();
    assertThat(lost.error()).isNotNull();
    release.countDown();
    await(first);
    assertThat(jobs.start(ANNA, "checkin", "web", "form1", waiting).id()).isEqualTo(first.id());
    assertThat(server().find(ANNA, first.id()).error()).isNull();
  }

  @Test
  void retriesAFailedJobWithTheSameKey() throws Exception {
    JobWork failing =
        (_, _) -> {
          throw new IOException("locked");
        };
    Job failed = await(jobs.start(ANNA, "checkin", "web", "upload1", failing));
    assertThat(failed.error()).isNotNull();
    Job again = await(jobs.start(ANNA, "checkin", "web", "upload1", (_, _) -> "1"));
    assertThat(jobs.result(ANNA, again.id())).isEqualTo("1");
  }

  /** A token for one image shows the user's jobs on that image, and no others. */
  @Test
  void scopedTokenSeesOnlyJobsOnItsImage() throws Exception {
    Job web = await(jobs.start(ANNA, "checkin", "web", null, (_, _) -> null));
    await(jobs.start(ANNA, "checkin", "db", null, (_, _) -> null));
    await(jobs.start(ROOT, "checkin", "web", null, (_, _) -> null));
    Principal reader = annaWithToken(new AtMost(AccessRight.READ, Set.of("web")));
    assertThat(jobs.list(reader)).extracting(Job::id).containsExactly(web.id());
    assertThatThrownBy(() -> jobs.cancel(reader, web.id())).hasMessageContaining("read-only");
    jobs.cancel(annaWithToken(new AtMost(AccessRight.WRITE, Set.of("web"))), web.id());
  }

  private static Principal annaWithToken(AtMost token) {
    return new Principal("anna", Set.of(), false, token);
  }

  /** A run that was missed while no server was up is started by the next server. */
  @Test
  void startsAnOverdueScheduledJob() throws Exception {
    Schedule hourly = Schedule.parse("gc every 1h");
    await(jobs.start(ROOT, "gc", "", "schedule gc every 1h before", (_, _) -> null));
    Clock later = Clock.offset(Clock.systemUTC(), Duration.ofHours(2));
    try (Scheduler scheduler =
        new Scheduler(
            jobs, ROOT, words -> (_, _) -> '"' + words.getFirst() + '"', log::add, later)) {
      scheduler.follow(hourly);
      while (jobs.schedules(ROOT).stream()
          .noneMatch(next -> next.getValue().isAfter(later.instant()))) {
        Thread.sleep(5);
      }
      assertThat(jobs.list(ROOT)).hasSize(2);
      assertThat(jobs.schedules(annaWithToken(AtMost.ALL))).isEmpty();
    }
    Job started = await(jobs.list(ROOT).getFirst());
    assertThat(jobs.result(ROOT, started.id())).isEqualTo("\"gc\"");
  }

  /** Wherever a check-in is cancelled, the store stays intact and accepts the next one. */
  @Test
  void cancelledCheckInLeavesTheStoreIntact() throws Exception {
    byte[] disk = new byte[8 << 20];
    new Random(1).nextBytes(disk);
    int cancelled = 0;
    for (int steps = 0; steps < 40; steps += 3) {
      int last = steps;
      Job[] self = new Job[1];
      CountDownLatch registered = new CountDownLatch(1);
      self[0] =
          jobs.start(
              ROOT,
              "checkin",
              "web",
              null,
              (own, progress) -> {
                try {
                  registered.await();
                } catch (InterruptedException e) {
                  throw new IOException(e);
                }
                own.checkIn(
                    GivenImage.ofStream(new ByteArrayInputStream(disk)),
                    CheckInRequest.of(Path.of("x"), "web").withoutPaths(),
                    new CountedProgress(progress, last, () -> jobs.cancel(ROOT, self[0].id())));
                return null;
              });
      registered.countDown();
      cancelled += await(self[0]).error() == null ? 0 : 1;
    }
    assertThat(cancelled).isPositive();
    assertThat(
            library
                .verify(VerifyRequest.full(), io.intarsia.library.progress.Progress.none())
                .damaged())
        .isEmpty();
  }
}
