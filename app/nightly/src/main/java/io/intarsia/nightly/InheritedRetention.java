package io.intarsia.nightly;

import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.OtherJobs;
import io.intarsia.nightly.settings.StorePolicies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a host from narrowing the retention of a store that it has inherited or shares. A new
 * installation may have the name and the settings file of the old one, so only the runs that it
 * remembers count as its own.
 */
public record InheritedRetention(NightlySettings settings, String host) {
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
      DebugLog.ignored("cannot clear the marker of inherited retention", e); // that only keeps more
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
    EarlierBackups earlier = new EarlierBackups(store);
    List<NightlyRun> runs = new ArrayList<>(store.call(library -> lastRuns(library.backups())));
    List<NightlyRun> here = store.call(library -> library.backups().runsOn(host));
    Set<String> ours = backedUp(here.stream().filter(this::isRemembered));
    List<Vm> newVms = vms.stream().filter(vm -> !ours.contains(vm.uuid())).toList();
    for (String former : formerHosts(earlier, newVms)) {
      Set<String> jobs = new HashSet<>(runs.stream().map(NightlyRun::qualifiedJob).toList());
      for (NightlyRun run : store.call(library -> library.backups().runsOn(former))) {
        if (jobs.add(run.qualifiedJob()) && !(former.equals(host) && isRemembered(run))) {
          runs.add(run); // the last run of another installation's retired job
        }
      }
    }
    StorePolicies policies = policies(runs);
    Set<String> recorded = backedUp(Stream.concat(runs.stream(), here.stream()));
    for (Vm vm : newVms) {
      if (!recorded.contains(vm.uuid()) && earlier.wereReceived(vm)) {
        policies.inheritUnknown(vm);
      }
    }
    return policies
        .otherJobs()
        .forVms(
            vms,
            (vm, other) ->
                earlier.hosts(vm).stream().anyMatch(each -> OtherHost.isSame(each, other)));
  }

  /** The latest run of each job, including this job's if it has been retired. */
  List<NightlyRun> lastRuns(BackupRecords records) throws IOException {
    List<NightlyRun> runs = new ArrayList<>(records.latestRuns());
    Predicate<NightlyRun> isThisJob =
        run -> run.host().equals(host) && run.job().equals(settings.job());
    if (runs.stream().noneMatch(isThisJob)) {
      records.runsOn(host).stream().filter(isThisJob).findFirst().ifPresent(runs::add);
    }
    return runs;
  }

  /** A backup may name its host with the domain, and a run without. */
  private static Set<String> formerHosts(EarlierBackups earlier, List<Vm> vms) throws IOException {
    Set<String> names = new TreeSet<>();
    for (Vm vm : vms) {
      for (String name : earlier.hosts(vm)) {
        names.add(name);
        names.add(name.replaceFirst("\\..*", ""));
      }
    }
    return names;
  }

  /** The UUIDs of the VMs that some runs have backed up. */
  private static Set<String> backedUp(Stream<NightlyRun> runs) {
    return runs.flatMap(run -> run.steps().stream())
        .filter(step -> step.outcome() == NightlyStep.Outcome.OK)
        .flatMap(step -> Stream.ofNullable(step.vm()))
        .collect(Collectors.toSet());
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
    return jobs.wider(vms).stream().map(each -> each.message() + advice).distinct().toList();
  }
}
