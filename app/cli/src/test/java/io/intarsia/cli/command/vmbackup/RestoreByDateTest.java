package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backup {@code restore NAME@DATE} selects. */
@Tag("slow")
class RestoreByDateTest {
  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();

  @Test
  void findsBackupsFromBeforeARenameEvenOnceTheVmIsRetired() throws IOException {
    Libraries.create(home.resolve("store"), 1 << 16).close();
    ManagedHost host = new ManagedHost(home, "kvm1", stores, "");
    Vm web = SimulatedHost.vm("web");
    backUp(host, web, "2020-03-01");
    backUp(host, web, "2020-03-03");
    backUp(host, new Vm(web.uuid(), "archive"), "2020-03-05");
    backUp(host, new Vm(SimulatedHost.vm("successor").uuid(), "web"), "2020-03-06");
    assertThat(plan(host, "archive@2020-03-02")).contains("web@1");

    host.run("backups", "--forget", "archive");

    assertThat(plan(host, "archive@2020-03-02")).contains("web@1");
    assertThat(plan(host, "archive@2020-03-03")).contains("web@2");
    assertThat(plan(host, "archive@2020-03-06")).contains("archive@1");
  }

  private void backUp(ManagedHost host, Vm vm, String day) {
    stores.start(Instant.parse(day + "T12:00:00Z"), Long.MAX_VALUE);
    host.libvirt.guests.clear();
    host.libvirt.guests.put(vm, new Guest(new byte[4096], true));
    host.run("backup", vm.name());
  }

  private String plan(ManagedHost host, String backup) {
    host.libvirt.log.clear();
    host.run("restore", backup, "--dry-run", "--copy=" + home, "--connect=test:///default");
    return host.libvirt.log.get(1); // the first step, below the heading
  }
}
