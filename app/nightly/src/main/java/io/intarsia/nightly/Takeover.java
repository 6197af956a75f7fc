package io.intarsia.nightly;

import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.OtherJobs;
import io.intarsia.nightly.settings.StorePolicies;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps a host from narrowing the retention of a store that it has taken over or shares. A new
 * installation may have the name and the settings file of the old one, so only the runs that it
 * remembers count as its own.
 */
public record Takeover(NightlySettings settings, String host) {
  private static final String CHOSEN = "chosen";
  private static final String RECOVERED = "recovered";

  /** Notes that the job was just given this store, so its settings may not be those of its runs. */
  public void begin() throws IOException {
    new HostState(settings)
        .write(suffix(), List.of(settings.isOn(Key.RECOVER_FROM) ? RECOVERED : CHOSEN));
  }

  /** To be called once a run has recorded what the job inherits. */
  void end() {
    try {
      new HostState(settings).write(suffix(), List.of());
    } catch (IOException e) {
      DebugLog.ignored("cannot end the takeover of the store", e); // that only keeps more
    }
  }

  private String suffix() {
    return "." + RememberedRuns.id(settings.job()) + ".takeover";
  }

  public StorePolicies policies(List<NightlyRun> latest) throws IOException {
    List<String> mark = new HostState(settings).read(suffix());
    return new StorePolicies(
        settings,
        host,
        latest,
        run -> isRemembered(run) && (mark.isEmpty() || !run.job().equals(settings.job())),
        mark.contains(RECOVERED));
  }

  /** Two jobs may reach one store under different names. */
  private boolean isRemembered(NightlyRun run) {
    return Stream.of(settings.store().location(), run.setting(Key.STORE.text()))
        .distinct()
        .flatMap(
            store -> new RememberedRuns(settings.environment(), store, run.job()).read().stream())
        .anyMatch(each -> each.id().equals(run.id()));
  }

  /** The policies that apply to some VMs, including those of the hosts that they came from. */
  public OtherJobs otherJobs(StoreConnection store, List<Vm> vms) throws IOException {
    Map<Vm, List<String>> origins = new HashMap<>();
    return policies(store.call(library -> library.backups().latestRuns()))
        .otherJobs()
        .forVms(
            vms,
            (vm, other) -> {
              List<String> hosts = origins.get(vm);
              if (hosts == null) {
                hosts = store.call(library -> OtherHost.origins(library, vm));
                origins.put(vm, hosts);
              }
              return hosts.stream().anyMatch(each -> OtherHost.isSame(each, other));
            });
  }

  /** The VMs that the job backs up. An empty or recovering host may restore any in the store. */
  public List<Vm> expectedVms(List<Vm> defined, List<BackupStatus> listed) {
    boolean isRestoring = defined.isEmpty() || settings.isOn(Key.RECOVER_FROM);
    return settings.included(isRestoring ? Vm.known(defined, listed) : defined);
  }

  /** One for each inherited policy that keeps more of these VMs than the settings do. */
  public List<String> warnings(OtherJobs jobs, List<Vm> vms) {
    String advice =
        settings.isOn(Key.RECOVER_FROM)
            ? ""
            : "; add that to the settings, or run '%s' to see what they alone would remove"
                .formatted(settings.commandLine("--dry-run"));
    return jobs.wider(vms).stream().map(each -> each.message() + advice).toList();
  }
}
