package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sorts the policies in a store into those of this installation and those that a job inherits.
 * Specified in docs/internals/formats/nightly.md.
 */
public final class StorePolicies {
  private final NightlySettings settings;
  private final RecordedPolicy own;
  private final List<OtherJob> local = new ArrayList<>();

  /** By their IDs. */
  private final Map<String, RecordedPolicy> inherited = new LinkedHashMap<>();

  /** The jobs whose policies are in the record that this job's next run replaces. */
  private final Set<String> passedOn = new HashSet<>();

  /**
   * @param latest the latest run of each job
   * @param isLocal whether this installation made a run
   * @param isRecovered whether the store comes from a mirror, whose backups had some policy
   */
  public StorePolicies(
      NightlySettings settings,
      String host,
      List<NightlyRun> latest,
      Predicate<NightlyRun> isLocal,
      boolean isRecovered) {
    this.settings = settings;
    this.own = RecordedPolicy.of(host, settings);
    List<RecordedPolicy> found = new ArrayList<>();
    Set<String> listed = latest.stream().map(NightlyRun::qualifiedJob).collect(Collectors.toSet());
    Map<String, Set<String>> knownVms = new HashMap<>();
    for (NightlyRun run : latest.stream().filter(each -> each.isCurrent(latest)).toList()) {
      boolean isHere = run.host().equals(host);
      boolean isThisJob = isHere && (run.job().isEmpty() || run.job().equals(own.job()));
      List<RecordedPolicy> policies = new ArrayList<>(RecordedPolicy.inheritedBy(run));
      if (!isHere || !isLocal.test(run)) {
        policies.add(RecordedPolicy.of(run));
      } else if (!isThisJob) {
        local.add(new OtherJob(RecordedPolicy.of(run), run));
      }
      for (RecordedPolicy each : policies) {
        knownVms.computeIfAbsent(each.name(), _ -> new HashSet<>()).addAll(each.vms());
        if (isThisJob) {
          passedOn.add(each.name());
        }
        // While a job has a record, that supersedes the copies of its policy.
        if (each.name().equals(run.qualifiedJob()) || !listed.contains(each.name())) {
          found.add(each);
        }
      }
    }
    if (isRecovered && latest.isEmpty()) {
      found.add(own.unknown());
      passedOn.add(own.name());
    }
    found.forEach(each -> inherit(each.withVms(knownVms.getOrDefault(each.name(), Set.of()))));
  }

  /** Keeps all backups of a VM, because they came from a store with an unknown policy. */
  public void inheritUnknown(Vm vm) {
    inherit(RecordedPolicy.ofReceived(own.host(), vm.uuid()));
  }

  private void inherit(RecordedPolicy policy) {
    if (!policy.canonicalRules().equals(own.canonicalRules())
        && !settings.values(Key.REPLACE_RETENTION).contains(policy.id())) {
      inherited.put(policy.id(), policy);
    }
  }

  public OtherJobs otherJobs() {
    var jobs = inherited.values().stream().map(each -> new OtherJob(each, null)).toList();
    return new OtherJobs(settings, own.host(), local, jobs);
  }

  /**
   * What a run must record beside its own settings, so that no inherited policy is lost.
   *
   * @param vms those that the run backs up; none until it has listed them
   */
  public List<Setting> toRecord(List<Vm> vms) {
    Map<String, RecordedPolicy> policies = new LinkedHashMap<>(inherited);
    policies.values().removeIf(each -> !passedOn.contains(each.name()));
    settings.otherJobs().inheritedFor(vms).forEach(each -> policies.put(each.id(), each));
    return policies.values().stream().flatMap(each -> each.asInherited().stream()).toList();
  }
}
