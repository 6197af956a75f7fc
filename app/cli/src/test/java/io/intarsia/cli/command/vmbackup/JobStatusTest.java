package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What {@code nightly --status} says about restore points and their copies. */
@Tag("slow")
class JobStatusTest {
  private static final Vm WEB = SimulatedHost.vm("web");
  private static final Guest RUNNING = new Guest(new byte[4096], true);

  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();

  private ManagedHost host(String toml) throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    stores.start(Instant.now(), Long.MAX_VALUE);
    ManagedHost host = new ManagedHost(home, "kvm1", stores, toml);
    host.libvirt.guests.put(WEB, RUNNING);
    return host;
  }

  @Test
  void showsWhichBackupsAreOffSite() throws IOException {
    Path far = home.resolve("far");
    Libraries.create(far, 1 << 16).close();
    ManagedHost host =
        host("mirror = '%s'\npush = ['%s', '%2$s-gone']".formatted(home.resolve("mirror"), far));
    host.runJob();
    stores.start(Instant.now().plusSeconds(60), Long.MAX_VALUE);
    host.backUp("web");
    host.run("protect", "web@1");

    JsonNode status = host.status(false, "web");
    assertThat(status.at("/store/freeBytes").asLong()).isPositive();
    assertThat(status.get("copies"))
        .map(copy -> copy.get("overdue").asBoolean())
        .containsExactly(false, false, true);
    assertThat(status.at("/copies/2/error").asString()).contains("far-gone");
    assertThat(status.at("/vms/0/points/0/offsite")).isEmpty();
    JsonNode first = status.at("/vms/0/points/1");
    assertThat(first.get("offsite"))
        .map(JsonNode::asString)
        .containsExactly(home.resolve("mirror").toString(), far.toString());
    assertThat(first.get("protected").asBoolean()).isTrue();
    assertThat(first.get("consistency").asString()).isEqualTo("crash");
  }

  @Test
  void keepsARetiredVmApartFromItsSuccessorUntilItsLastBackupIsGone() throws IOException {
    ManagedHost host = host("");
    host.runJob();
    host.libvirt.guests.clear();
    host.libvirt.guests.put(new Vm(SimulatedHost.vm("rebuilt").uuid(), "web"), RUNNING);
    host.runJob();
    host.click(host.status(true, WEB.uuid()).at("/vms/0/actions/0"));
    host.run("remove", "web@1");

    JsonNode vms = host.status(false).get("vms");
    assertThat(vms.findValuesAsString("stage")).containsExactly("active", "retired");
    assertThat(vms.at("/0/deleted")).isEmpty();
    assertThat(vms.at("/1/deleted").findValuesAsString("version")).containsExactly("web@1");
    stores.start(Instant.now().plus(Duration.ofDays(8)), Long.MAX_VALUE);
    assertThat(host.status(true).get("vms")).hasSize(1);
  }

  @Test
  void theBriefStatusReadsNoMoreForMoreBackups() throws IOException {
    ManagedHost host = host("");
    List<Long> accesses = new ArrayList<>();
    for (int i = 1; i <= 4; i++) {
      host.run("backup", "web");
      stores.start(Instant.now(), Long.MAX_VALUE);
      assertThat(host.status(true).at("/vms/0/pointCount").asInt()).isEqualTo(i);
      accesses.add(Long.MAX_VALUE - stores.accessesLeft());
    }
    assertThat(accesses).containsOnly(accesses.getFirst());
  }
}
