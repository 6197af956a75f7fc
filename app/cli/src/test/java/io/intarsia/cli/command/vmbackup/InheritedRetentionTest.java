package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A job that keeps one backup meets a store whose job kept nine. */
@Tag("slow")
class InheritedRetentionTest {
  private static final Vm DB = SimulatedHost.vm("db");
  private static final Vm WEB = SimulatedHost.vm("web");
  private static final Guest RUNNING = new Guest(new byte[4096], true);
  private static final String WIDE = "keep-last = 9\n";
  private static final String NARROW = "keep-last = 1\n";

  @TempDir Path home;
  private ManagedHost host;

  @BeforeEach
  void backUp() throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    host = new ManagedHost(home, "kvm1", StoreBackend::of, WIDE);
    host.libvirt.guests.put(DB, RUNNING);
    host.runJob();
  }

  @Test
  void removesWhatThePreviewShowedOnlyOnceItIsConfirmed() throws IOException {
    // This run replaces the old record, and fails.
    host.reinstall(NARROW + "before-job = 'false'\nafter-job = 'true'\npre-command = 'false'\n");
    assertThat(host.runJob().status()).isOne();
    host.reinstall(NARROW);
    host.libvirt.log.clear();
    host.set(List.of("keep-last=2"));
    assertThat(host.libvirt.log).anyMatch(line -> line.contains("(db: 9 last)"));
    assertThat(List.of(runAndGetPolicy(), runAndGetPolicy())).containsOnly("9 last");

    JsonNode plan = host.dryRun();
    assertThat(plan.at("/vms/0/removed")).isEmpty();
    assertThat(plan.get("inherited").findValuesAsString("version")).containsExactly("db@1", "db@2");
    host.click(host.status(true).at("/notices/0/actions/0"));
    host.runJob();
    assertThat(host.status(false).at("/vms/0/points").findValuesAsString("version"))
        .containsExactly("db@4", "db@3");
    assertThat(host.status(true).get("notices")).isEmpty();
  }

  @Test
  void settingsThatWerePutBackAreTheUsersToChange() throws IOException {
    host.reinstall(WIDE);
    host.runJob();
    host.set(List.of("keep-last=1"));
    assertThat(runAndGetPolicy()).isEqualTo("1 last");
  }

  @Test
  void choosingTheStoreAgainInheritsRetentionEvenIfTheHomeDirectorySurvived() throws IOException {
    Files.writeString(home.resolve("kvm1/nightly.toml"), NARROW + "verify = false\n");
    host.set(List.of("store=" + home.resolve("store")));
    assertThat(runAndGetPolicy()).isEqualTo("9 last");
  }

  @Test
  void aVmBringsThePolicyOfItsFormerHostEvenOnceThatIsForgotten() throws IOException {
    host.libvirt.guests.clear();
    String job = host.runJob().run().qualifiedJob();
    // The same settings file, as on hosts with the package.
    SimulatedHost second = new SimulatedHost("kvm2", StoreBackend::of);
    second.guests.putAll(Map.of(DB, RUNNING, WEB, RUNNING));
    host.reinstall(NARROW);
    second.job(host.settings()).run();
    host.run("backups", "--forget", job);

    NightlyRun run = second.job(host.settings()).run().run();
    assertThat(List.of(policy(run, DB), policy(run, WEB))).containsExactly("9 last", "1 last");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kvm1", "kvm2"})
  void inheritsFromAJobThatWasRetiredBeforeItsVmsWereRestored(String name) throws IOException {
    host.reinstall(NARROW);
    host.run("backups", "--forget", "kvm1:" + host.settings().job());
    if (!name.equals("kvm1")) {
      host = new ManagedHost(home, name, StoreBackend::of, NARROW);
    }
    host.libvirt.guests.clear();
    host.runJob();
    host.libvirt.guests.put(DB, RUNNING);
    assertThat(List.of(runAndGetPolicy(), runAndGetPolicy())).containsOnly("9 last");

    host.click(host.status(true).at("/notices/0/actions/0"));
    assertThat(runAndGetPolicy()).isEqualTo("1 last");
  }

  @Test
  void keepsPulledBackupsUntilTheirRemovalIsConfirmed() throws IOException {
    Path far = home.resolve("far");
    Libraries.create(far, 1 << 16).close();
    host.run("push", "--all", far.toString());
    ManagedHost.lose(home.resolve("store"));
    host.reinstall(NARROW);
    host.run("init");
    host.run("pull", "--all", far.toString());
    assertThat(host.dryRun().get("inherited").findValuesAsString("version"))
        .containsExactly("db@1");

    // Backups that were made in this store without a job need no confirmation.
    host.libvirt.guests.put(WEB, RUNNING);
    host.run("backup", "--all", "--keep-last=9");
    for (int night = 0; night < 2; night++) {
      NightlyRun run = host.runJob().run();
      assertThat(List.of(policy(run, DB), policy(run, WEB))).containsExactly("all", "1 last");
      assertThat(host.libvirt.log).anyMatch(line -> line.contains("copied from another store"));
    }
    assertThat(host.status(false).at("/vms/0/points")).hasSize(4);

    host.click(host.status(true).at("/notices/0/actions/0"));
    host.runJob();
    assertThat(host.status(false).at("/vms/0/points").findValuesAsString("version"))
        .containsExactly("db@5");
  }

  @Test
  void keepsEverythingIfTheLostSettingsWereWrong() throws IOException {
    Files.writeString(
        home.resolve("kvm1/nightly.toml"), "keep-yaerly = 3\n", StandardOpenOption.APPEND);
    host.runJob();
    host.reinstall(WIDE);
    assertThat(List.of(runAndGetPolicy(), runAndGetPolicy())).containsOnly("all");
  }

  @Test
  void inheritsTheRulesForManualAndPushedBackups() throws IOException {
    Path far = home.resolve("far");
    Libraries.create(far, 1 << 16).close();
    String push = "push = '%s'\npush-verify = false\n".formatted(far);
    host.reinstall(WIDE + push + "push-keep-last = 5\nmanual-days = 90\n");
    host.runJob();
    host.reinstall(WIDE + push + "push-keep-last = 1\n");
    host.runJob();

    try (Library library = Libraries.open(far)) {
      assertThat(library.versions("db")).hasSize(3);
    }
    assertThat(host.dryRun().findValuesAsString("before"))
        .containsExactly(
            "9 last, manual backups for 90 days", "5 last, manual backups for 90 days");
  }

  private String runAndGetPolicy() {
    return policy(host.runJob().run(), DB);
  }

  private static String policy(NightlyRun run, Vm vm) {
    assertThat(run.failures()).isEmpty();
    return String.valueOf(Objects.requireNonNull(run.stepOf(vm.uuid())).retention());
  }
}
