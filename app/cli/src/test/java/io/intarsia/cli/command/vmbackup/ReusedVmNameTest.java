package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The name of a table in the nightly job's settings passes to another VM. */
class ReusedVmNameTest {
  private static final String FIRST = "11111111-0000-4000-8000-000000000000";
  private static final String SECOND = "22222222-0000-4000-8000-000000000000";
  private static final String TOML = "keep-last = 1\n[vm.db]\nkeep-last = 30\n";

  @TempDir Path home;
  private ManagedHost host;

  @BeforeEach
  void backUpTheDatabase() throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    host = new ManagedHost(home, "kvm1", StoreBackend::of, TOML);
    name(FIRST, "db");
    assertKeeps("30 last", "skipped");
  }

  @Test
  void aNewVmTakesTheOldName() throws IOException {
    name(FIRST, "pg");
    assertKeeps("30 last", "skipped");
    name(SECOND, "db");
    assertKeeps("all", "all");
    assertKeeps("all", "all");
    assertThat(host.status(false, FIRST).at("/vms/0/points")).hasSize(4);
    remedy(1);
    assertKeeps("30 last", "1 last");
    host.set(List.of("vm.db.keep-last=5"));
    assertKeeps("30 last", "5 last");
  }

  @Test
  void twoVmsSwapNames() throws IOException {
    name(SECOND, "test");
    host.set(List.of("vm.test.skip=true"));
    name(FIRST, "test");
    name(SECOND, "db");
    assertKeeps("all", "all");
    remedy(2);
    assertKeeps("30 last", "skipped");
  }

  @Test
  void aVmWithBackupsTakesTheNameOfADeletedOne() throws IOException {
    name(SECOND, "test");
    host.set(List.of("vm.test.skip=true"));
    host.libvirt.guests.clear();
    name(FIRST, "test");
    assertKeeps("all", "skipped");
    remedy(2);
    assertKeeps("30 last", "skipped");
  }

  @Test
  void aRebuiltVmInheritsTheTable() {
    host.libvirt.guests.clear();
    name(SECOND, "db");
    assertKeeps("skipped", "30 last");
    assertThat(host.libvirt.log).anyMatch(line -> line.contains("'db' inherits"));
    assertKeeps("skipped", "30 last");
    assertThat(host.libvirt.log).noneMatch(line -> line.contains("'db' inherits"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInheritedSkipIsReportedUntilItIsRemovedOrConfirmed(boolean confirms) throws IOException {
    host.set(List.of("vm.db.skip=true"));
    host.libvirt.guests.clear();
    name(SECOND, "db");
    for (int night = 0; night < 2; night++) {
      assertKeeps("skipped", "skipped");
      assertThat(host.libvirt.log).anyMatch(line -> line.contains("so it is not backed up"));
    }
    if (confirms) {
      host.set(List.of("vm.db.skip=true"));
    }
    remedy(confirms ? 0 : 1);
    assertKeeps("skipped", confirms ? "skipped" : "1 last");
  }

  @Test
  void aNewHostFindsTheOldNameInTheStore() throws IOException {
    name(FIRST, "pg");
    assertKeeps("30 last", "skipped");
    host = new ManagedHost(home, "kvm2", StoreBackend::of, TOML);
    name(FIRST, "pg");
    assertThat(host.status(true).at("/notices/0/actions/0/action").asString())
        .isEqualTo("rename-settings");
    assertKeeps("30 last", "skipped");
    remedy(1);
    assertThat(home.resolve("kvm2/nightly.toml")).content().contains("[vm.pg]\nkeep-last = 30");
  }

  private void name(String uuid, String name) {
    host.libvirt.guests.keySet().removeIf(vm -> vm.is(uuid));
    host.libvirt.guests.put(new Vm(uuid, name), new Guest(new byte[4096], true));
  }

  private void assertKeeps(String first, String second) {
    NightlyRun run = host.runJob().run();
    assertThat(run.failures()).isEmpty();
    assertThat(
            Stream.of(FIRST, SECOND)
                .map(run::stepOf)
                .map(step -> step == null ? "skipped" : step.retention()))
        .containsExactly(first, second);
  }

  private void remedy(int count) throws IOException {
    JsonNode notices = host.status(true).get("notices");
    assertThat(notices).hasSize(count);
    for (JsonNode notice : notices) {
      host.click(notice.at("/actions/0"));
    }
    assertThat(host.status(true).get("notices")).isEmpty();
  }
}
