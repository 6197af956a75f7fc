package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.cli.GapRuns;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.NightlyRun.State;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.nightly.DryRun;
import io.intarsia.nightly.JobLock;
import io.intarsia.nightly.JobOutput;
import io.intarsia.nightly.NightlyJob;
import io.intarsia.nightly.NightlyJob.Result;
import io.intarsia.nightly.Preflight;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.store.StoreBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class NightlyJobTest {
  private static final String DB = SimulatedHost.vm("db").uuid();

  @TempDir Path home;
  private final SimulatedHost host = new SimulatedHost("kvm1", StoreBackend::of);

  @BeforeEach
  void createStoreAndVms() {
    Run.good(home, "init");
    for (String name : List.of("db", "web")) {
      host.guests.put(SimulatedHost.vm(name), new Guest(new byte[4096], true));
    }
  }

  private Path store() {
    return home.resolve(".intarsia");
  }

  private NightlySettings settings(String toml) throws IOException {
    return new NightlySettings(
        Files.writeString(home.resolve("nightly.toml"), toml),
        null,
        Map.of(
            "INTARSIA_STORE", store().toString(), "D", home.toString(), "HOME", home.toString()));
  }

  private Result runJob(String toml) throws IOException {
    return host.job(settings(toml)).run();
  }

  private List<Integer> versions(String image) {
    return Run.json(home, "versions", image)
        .valueStream()
        .map(each -> each.get("version").asInt())
        .sorted()
        .toList();
  }

  private static List<String> failures(Result result) {
    return result.run().failures().stream().map(NightlyStep::name).toList();
  }

  private static void await(CountDownLatch latch) throws IOException {
    try {
      assertThat(latch.await(5, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  @Test
  void runsAndRecordsEveryStep() throws IOException {
    String offsite = home.resolve("far").toString();
    Run.good(home, "--store", offsite, "init");
    String toml =
        "keep-last = 1\ngc = true\npush = '%s'\npre-command = 'true sesame'\n[vm.db]\nkeep-last = 2\n"
            .formatted(offsite);
    runJob(toml);
    Result result = runJob(toml);

    assertThat(result.status()).as("%s", host.log).isZero();
    assertThat(versions("db")).containsExactly(1, 2);
    assertThat(versions("web")).containsExactly(2);
    assertThat(Run.good(home, "backups").text())
        .containsSubsequence(
            "db", "good", "5% of store", "2 last", "web", "good", "1 last", "kvm1", "succeeded");
    assertThat(Run.good(home, "backups", "--run", "latest").text())
        .containsSubsequence(
            "vm.db.keep-last", "verify: ok", "backup web: ok", "web@1", "pushed web@2", "gc: ok")
        .doesNotContain("sesame");
    assertThat(Run.json(home, "backups", "--runs")).hasSize(2);
    Run.good(home, "undelete", "web@1");
  }

  private Result runOnly(String toml, String... vms) throws IOException {
    NightlySettings settings = settings(toml);
    JobOutput output = new JobOutput(host.log::add, host.log::add, (_, _) -> {});
    return new NightlyJob(settings, host.with(settings), output, List.of(vms)).run();
  }

  @Test
  void backsUpNamedVmsWithoutReplacingBackupsOrTheJobsResult() throws IOException {
    runJob("after-job = 'false'");
    String runs = Run.json(home, "backups", "--runs").toString();
    String toml =
        """
        keep-last = 1
        gc = true
        ping = 'http://127.0.0.1:1/never'
        pre-command = 'echo pre $INTARSIA_VM'
        after-job = 'echo after $INTARSIA_RUN'
        [vm.web]
        skip = true
        """;
    assertThat(runOnly(toml, DB).run().steps())
        .map(NightlyStep::name)
        .containsExactly("settings", "store", "list VMs", "backup db", "after-job");
    assertThat(host.log).containsSubsequence("pre db", "after partial");
    assertThat(runOnly(toml, "web").status()).isZero();
    assertThat(runOnly(toml, "db", "wbe").status()).isOne();
    assertThat(versions("db")).containsExactly(1, 2);
    assertThat(versions("web")).containsExactly(1, 2);
    assertThat(Run.json(home, "backups", "--runs")).hasToString(runs);
  }

  @Test
  void showsTheProgressOfNamedVmsInTheWebUi() throws Exception {
    runJob("");
    try (Library library = Libraries.open(store());
        PageVisitor root = new PageVisitor(library, new Principal("root.test"));
        PageVisitor anna = new PageVisitor(library, new Principal("anna.test", Set.of(), false))) {
      List<String> showing = new CopyOnWriteArrayList<>();
      host.interceptor =
          _ ->
              assertThatCode(
                      () -> {
                        for (String page :
                            List.of("/", "/backups", "/backups/db", "/backups/web")) {
                          if (root.page(page).contains("A backup is running on kvm1")) {
                            showing.add(page);
                          }
                        }
                        assertThat(anna.page("/backups")).doesNotContain("is running");
                      })
                  .doesNotThrowAnyException();
      assertThat(runOnly("", "db").status()).isZero();
      assertThat(showing).containsExactly("/", "/backups", "/backups/db");
      assertThat(root.page("/backups")).doesNotContain("is running");
    }
  }

  @Test
  void cancellingANamedVmKeepsItsStateUnlessTheCleanupFails() throws IOException {
    runJob("");
    Thread job = Thread.currentThread();
    host.interceptor =
        _ -> {
          job.interrupt();
          await(new CountDownLatch(1));
        };
    assertThat(runOnly("", "db").status()).isOne();
    Run.good(home, "backups");

    runOnly("post-command = 'false'", "db");
    assertThat(Run.at(home, "backups").err()).contains("problems: 1 of 2");
  }

  @Test
  void aPushDestinationSaysWhereItsBackupsAre() throws IOException {
    String far = home + "/far";
    Run.good(home, "--store", far, "init");
    runJob("push = '" + far + "'");
    assertThat(Run.at(home, "--store", far, "backups").err())
        .contains("holds VM backups")
        .doesNotContain("no VM");
  }

  @Test
  void theWholeJobWaitsOnlyForAPartialRun() throws IOException {
    String store = store().toString();
    Map<String, String> environment = Map.of("HOME", home.toString());
    JobLock partial =
        Objects.requireNonNull(JobLock.tryLock(store, environment, true, () -> false));
    partial.markRunning(List.of());
    assertThat(JobLock.tryLock(store, environment)).isNull();
    BooleanSupplier endPartialRun =
        () -> {
          assertThatCode(partial::close).doesNotThrowAnyException();
          return true;
        };
    try (JobLock whole = JobLock.tryLock(store, environment, false, endPartialRun)) {
      assertThat(Objects.requireNonNull(whole).wasPartial()).isTrue();
      assertThat(JobLock.tryLock(store, environment, true, () -> fail("waited"))).isNull();
      assertThat(JobLock.tryLock(store, environment, false, () -> fail("waited"))).isNull();
    }
  }

  @Test
  void failsOnAnInvalidSettingButBacksUpAndRemovesNothing() throws IOException {
    runJob("");
    Result result = runJob("keep-last = 1\ngc = true\n[vm.bd]\nkeep-last = 9\n");

    assertThat(result.status()).isOne();
    assertThat(failures(result)).containsExactly("settings");
    assertThat(host.log).anyMatch(line -> line.contains("nightly.toml:3: there is no VM 'bd'"));
    assertThat(versions("web")).containsExactly(1, 2);
    assertThat(result.run().steps().getLast().outcome()).isEqualTo(NightlyStep.Outcome.SKIPPED);
    assertThat(Run.at(home, "backups").status()).isOne();
  }

  @Test
  void logsSkippedVmsAndRejectsSkippingAll() throws IOException {
    assertThat(runJob("skip = true\n[vm.db]\nskip = false\n").status()).isZero();
    assertThat(host.log).anyMatch(line -> line.contains("web: skipped"));

    assertThat(failures(runJob("#[vm.db]\nskip = true\n"))).containsExactly("settings");
    assertThat(host.log).anyMatch(line -> line.contains("nightly.toml:2: skip is outside"));
  }

  @Test
  void acceptsSettingsForAMigratedVmAndAppliesThemToARenamedOne() throws IOException {
    String toml = "[vm.db]\nkeep-last = 30";
    runJob(toml);
    Guest guest = Objects.requireNonNull(host.guests.remove(SimulatedHost.vm("db")));
    assertThat(runJob(toml).status()).isZero();

    host.guests.put(new Vm(DB, "production"), guest);
    for (int i = 0; i < 2; i++) {
      Result result = runJob(toml);
      assertThat(failures(result)).isEmpty();
      assertThat(result.run().stepOf(DB)).extracting(NightlyStep::retention).isEqualTo("30 last");
      assertThat(host.log).anyMatch(line -> line.contains("'db' is now named 'production'"));
    }
  }

  @Test
  void rejectsExcludingEveryDiskOfAVm() throws IOException {
    assertThat(runJob("[vm.db]\nexclude-disks = ['vdz']").status()).isZero();
    assertThat(host.log).anyMatch(line -> line.contains("nightly.toml:2: db has no disk 'vdz'"));

    String toml = "[vm.web]\nexclude-disks = ['vda']";
    assertThat(failures(runJob(toml))).containsExactly("settings");
    NightlySettings settings = settings(toml);
    assertThat(new DryRun(settings, host.with(settings)).errors())
        .singleElement()
        .asString()
        .contains("nightly.toml:2: every disk of web is excluded");
  }

  @Test
  void updatesOnlyAnExistingMirrorIfBeforeJobFails() throws IOException {
    Path mirror = home.resolve("usb/images");
    String toml = "before-job = 'false'\nmirror = '%s'".formatted(mirror);
    assertThat(failures(runJob(toml))).containsExactly("before-job");
    assertThat(mirror).doesNotExist();

    Run.good(home, "mirror", mirror.toString());
    runJob(toml);
    assertThat(host.log).anyMatch(line -> line.startsWith("mirrored to"));
  }

  @Test
  void aDryRunPredictsTheRemovalsAndChangesNothing() throws IOException {
    runJob("");
    NightlySettings settings =
        settings("keep-last = 1\nbefore-job = 'touch $D/ran'\n[vm.db]\nskip = true\n");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, false)) {
      new DryRun(settings, host.with(settings)).text(text);
    }

    assertThat(out.toString(StandardCharsets.UTF_8))
        .containsSubsequence("keep-last", "nightly.toml:1", "db", "skip:", "web@1", "back up");
    assertThat(versions("web")).containsExactly(1);
    assertThat(home.resolve("ran")).doesNotExist();
  }

  @Test
  void retentionSparesABackupThatADerivedImageNeeds() throws IOException {
    runJob("");
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "copy", "--derived-from", "web@1");
    NightlySettings settings = settings("keep-last = 1");
    String warning = "web@1 is kept because it is needed to rebase copy";
    assertThat(new DryRun(settings, host.with(settings)).warnings())
        .anyMatch(line -> line.contains(warning));

    runJob("keep-last = 1");
    assertThat(Run.json(home, "backups").toString()).contains(warning);
    assertThat(versions("web")).containsExactly(1, 2);
  }

  @Test
  void failedStepsDoNotPreventTheOthers() throws IOException {
    host.interceptor =
        words -> {
          if (words.contains("verify") || words.contains(DB)) {
            throw new LibraryException("it made no progress");
          }
        };
    Result result =
        runJob(
            "gc = true\nbefore-job = 'false'\npost-command = 'echo $INTARSIA_VM $INTARSIA_RESULT'");

    assertThat(failures(result)).containsExactly("before-job", "verify", "backup db");
    assertThat(host.log).contains("db failed", "web ok");
    assertThat(Run.at(home, "backups").text())
        .containsSubsequence("db", "failed", "it made no progress", "web", "good");
  }

  @Test
  void needsTheStoreOnlyBetweenBeforeJobAndAfterJob() throws IOException {
    Files.move(store(), home.resolve("away"));
    Result result =
        runJob(
            """
            before-job = 'mv $D/away $INTARSIA_STORE'
            after-job = 'mv $INTARSIA_STORE $D/away; echo $INTARSIA_RESULT'
            """);

    assertThat(result.status()).as("%s", host.log).isZero();
    assertThat(host.log).endsWith("ok");
    Files.move(home.resolve("away"), store());
    assertThat(Run.good(home, "backups").text()).contains("web@1", "succeeded");
  }

  @Test
  void backsUpVmsConcurrently() throws IOException {
    CountDownLatch both = new CountDownLatch(2);
    host.interceptor =
        _ -> {
          both.countDown();
          await(both);
        };

    assertThat(runJob("jobs = 2\nverify = false").status()).isZero();
  }

  @Test
  void cleansUpWhenStoppedAndSchedulesTheSlowVmLastNextTime() throws IOException {
    runJob("");
    Thread job = Thread.currentThread();
    host.interceptor =
        words -> {
          if (words.contains(DB)) {
            job.interrupt();
            await(new CountDownLatch(1));
          }
        };
    Result result = runJob("post-command = 'echo post'\nafter-job = 'echo after $INTARSIA_RESULT'");

    assertThat(result.run().state()).isEqualTo(State.STOPPED);
    assertThat(host.log).containsSubsequence("post", "after failed");
    assertThat(Run.at(home, "backups").text())
        .contains("was stopped", " good ")
        .doesNotContain(" failed ");

    host.interceptor = _ -> {};
    assertThat(runJob("").run().steps()).map(NightlyStep::name).endsWith("backup web", "backup db");
    Run.good(home, "backups");
  }

  @Test
  void theTimeLimitStopsAHookThatNeverStopsPrinting() throws IOException {
    Result result = runJob("timeout = '1s'\nbefore-job = 'while sleep 0.1; do echo waiting; done'");

    assertThat(result.run().state()).isEqualTo(State.STOPPED);
    assertThat(Run.at(home, "backups", "--run", "latest").text()).contains("time limit is 1s");
  }

  private static HttpServer recording(List<String> requests) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          requests.add((exchange.getRequestURI() + " " + body).strip());
          exchange.sendResponseHeaders(requests.getLast().equals("/typo") ? 404 : 204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void aRefusedLuksVmRaisesAnAlertAndTheOthersAreBackedUp() throws IOException {
    host.encrypted.add(DB);
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server = recording(requests);
    try {
      String toml = "webhook = 'http://127.0.0.1:%d/'".formatted(server.getAddress().getPort());
      Result result = runJob(toml);
      assertThat(result.status()).isOne();
      assertThat(failures(result)).containsExactly("backup db");
      assertThat(versions("web")).containsExactly(1);
      assertThat(requests)
          .singleElement()
          .asString()
          .contains("backup db", "accept.decrypted on", "Plain copies");

      Run.good(home, "config", "accept.decrypted", "on");
      assertThat(runJob(toml).status()).isZero();
      assertThat(versions("db")).containsExactly(1);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aGapShowsEverywhereUntilItIsExcluded() throws Exception {
    host.guests.remove(SimulatedHost.vm("web"));
    String reason = "vdb is not backed up: it is shareable";
    host.gaps.add(Gap.of(GapKind.BACKUP_DISK, "db", null, "vdb", reason));
    String line = "exclude-disks = [\"vdb\"] under [vm.db] in " + home + "/nightly.toml";
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server = recording(requests);
    try (Library library = Libraries.open(store());
        PageVisitor root = new PageVisitor(library, new Principal("root.test"))) {
      String toml =
          "keep-last = 1\nwebhook = 'http://127.0.0.1:%d/'\n"
              .formatted(server.getAddress().getPort());
      runJob(toml);
      List<Alert> alerts = HealthCheck.of(LocalServices.of(library), null, Instant.now()).alerts();
      Result result = runJob(toml);
      assertThat(result.run().stateText()).isEqualTo("incomplete");
      assertThat(result.gaps()).singleElement().matches(gap -> gap.acceptance().endsWith(line));
      assertThat(versions("db")).as("retention continues").containsExactly(2);
      assertThat(requests).hasSize(2).allMatch(each -> each.contains(reason));
      assertThat(LocalServices.of(library).backups().list().getFirst().gaps())
          .isEqualTo(result.gaps());
      assertThat(HealthCheck.of(LocalServices.of(library), null, Instant.now()).alerts())
          .filteredOn(alert -> alert.kind() != Alert.Kind.DISK)
          .singleElement()
          .matches(alert -> alert.text().contains(line))
          .matches(alert -> alerts.stream().anyMatch(first -> first.key().equals(alert.key())));

      Run backups = Run.at(home, "--json", "backups");
      assertThat(backups.status()).isEqualTo(5);
      assertThat(backups.err()).contains(reason, line);
      Run remote = Run.expecting(5, home, "--store", root.url(), "--json", "backups");
      assertThat(remote.err()).contains(reason, line);
      assertThat(GapRuns.gapsOf(remote))
          .isEqualTo(GapRuns.gapsOf(backups))
          .containsAll(result.gaps());
      for (String json : List.of(backups.text(), root.page("/api/backups"))) {
        JsonNode vm = JsonMapper.shared().readTree(json).get(0);
        assertThat(vm.findValuesAsString("state")).containsOnly("incomplete");
        assertThat(vm.at("/gaps/0/reason").asString()).isEqualTo(reason);
      }
      for (String page : List.of("/backups", "/backups/db", "/nightly/" + result.run().id())) {
        assertThat(root.text(page)).contains("incomplete", reason);
      }
      NightlySettings settings = settings(toml.replace("webhook", "#"));
      assertThat(new Preflight(settings, host.with(settings), _ -> {}).run().gaps())
          .isEqualTo(result.gaps());

      assertThat(runJob(toml + "[vm.db]\nexclude-disks = ['vdb']").run().stateText())
          .isEqualTo("succeeded");
      assertThat(requests).hasSize(2);
      assertThat(Run.good(home, "backups").text()).contains(" good ");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void tellsTheBootTestWhichVmsHavePassedBefore() throws IOException {
    runJob("");
    try (LibraryServices library = LibraryServices.of(Libraries.open(store()))) {
      var passed =
          new BackupCheck(
              BackupCheck.Kind.BOOTED, 1, Instant.now(), BackupCheck.Outcome.PASSED, "", null);
      library.backups().record("db", passed);
    }
    List<String> strict = new CopyOnWriteArrayList<>();
    host.interceptor =
        words -> {
          if (words.contains("--passed-before")) {
            strict.add(words.get(1));
          }
        };
    runJob("test-boot = '100%'\nverify = false");
    runJob("test-boot = '100%'\nverify = false");
    assertThat(strict).containsExactly("db@2", "db@3");
  }

  @Test
  void reportsOnceARunThatAPowerFailureHasCutOff() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server = recording(requests);
    try {
      String toml =
          "store = '%s'\nwebhook = 'http://127.0.0.1:%d/'\n"
              .formatted(store(), server.getAddress().getPort());
      runJob(toml + "before-job = 'cp -r $D/.local $D/at-power-failure'");
      FileTrees.delete(home.resolve(".local"));
      Files.move(home.resolve("at-power-failure"), home.resolve(".local"));
      for (int boot = 0; boot < 2; boot++) {
        Run.good(home, "nightly", "--config", home + "/nightly.toml", "--cleanup");
        assertThat(requests).singleElement().asString().contains("failed", "lost power");
      }
    } finally {
      server.stop(0);
    }
  }

  @Test
  void notificationsNeedNoStore() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server = recording(requests);
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      String toml = "webhook = '%s/sesame'\nping = '%1$s/ping?sesame'\n".formatted(url);
      runJob(toml);
      assertThat(requests).containsExactly("/ping?sesame");
      runJob(toml + "notify = 'always'");
      assertThat(requests.get(1)).contains("on kvm1 succeeded", "backup web");
      assertThat(Run.good(home, "backups", "--run", "latest").text())
          .contains("webhook: ok")
          .doesNotContain("sesame");

      Files.move(store(), home.resolve("away"));
      assertThat(runJob(toml).status()).isOne();
      assertThat(requests.get(3)).contains("on kvm1 failed", "check that its disk is mounted");
      assertThat(requests.get(4)).isEqualTo("/ping/fail?sesame");
      assertThat(store()).doesNotExist();

      Files.move(home.resolve("away"), store());
      assertThat(runJob(toml.replace("/ping?sesame", "/typo")).status()).isOne();
      assertThat(requests.getLast()).contains("on kvm1 failed", "ping", "404");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void defaultsToTheHostsStore() throws IOException {
    Path hostConfig =
        Files.writeString(home.resolve("config.toml"), "store = '%s/host'".formatted(home));
    Map<String, String> environment =
        Map.of("HOME", home.toString(), "INTARSIA_HOST_CONFIG", hostConfig.toString());
    for (String own : List.of("", "store = '%s/own'".formatted(home))) {
      Path file = Files.writeString(home.resolve("n.toml"), "connect = 'test:///default'\n" + own);

      assertThat(Run.in(environment, false, "nightly", "--config", "" + file, "--dry-run").text())
          .contains(home + (own.isEmpty() ? "/host " : "/own "));
    }
  }

  @Test
  void refusesAConcurrentJobAndCleansUpAKilledOneOnce() throws IOException {
    String toml =
        "store = '%s'\nconnect = 'test:///default'\npost-command = 'echo post $INTARSIA_VM'\n";
    String file = Files.writeString(home.resolve("n.toml"), toml.formatted(store())).toString();
    try (JobLock lock = JobLock.tryLock(store().toString(), Map.of("HOME", home.toString()))) {
      Run second = Run.at(home, "nightly", "--config", file);
      assertThat(second.status()).isOne();
      assertThat(second.err()).contains("another nightly job");
      Objects.requireNonNull(lock).markRunning(List.of(SimulatedHost.vm("my vm")));
    }

    assertThat(Run.good(home, "nightly", "--config", file, "--cleanup").err())
        .contains("post my vm", "killed");
    assertThat(Run.good(home, "nightly", "--config", file, "--cleanup").err()).isEmpty();
  }

  @Test
  void warnsIfAKilledRunWasNotCleanedUp() throws IOException {
    String missing = home.resolve("unmounted").toString();
    Path file = Files.writeString(home.resolve("n.toml"), "store = '%s'".formatted(missing));
    try (JobLock lock = JobLock.tryLock(missing, Map.of("HOME", home.toString()))) {
      Objects.requireNonNull(lock).markRunning(List.of());
    }

    assertThat(Run.at(home, "nightly", "--config", "" + file).err()).contains("run was killed");
    assertThat(Run.at(home, "nightly", "--config", "" + file).err()).doesNotContain("killed");
  }
}
