package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.history.Retention;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Widens a job's policies, so that it removes nothing that a recorded policy would keep. */
public final class OtherJobs {
  /** Looks up whether the store may hold a host's backups of a VM. */
  @FunctionalInterface
  public interface Origins {
    boolean include(Vm vm, String host) throws IOException;
  }

  /**
   * An inherited policy that keeps more than the job would.
   *
   * @param id for {@link Key#REPLACE_RETENTION}
   */
  public record Wider(String id, String message) {}

  private final NightlySettings own;
  private final String host;
  private final List<OtherJob> local;
  private final List<OtherJob> inherited;

  /**
   * @param local the other jobs of this installation
   */
  OtherJobs(NightlySettings own, String host, List<OtherJob> local, List<OtherJob> inherited) {
    this.own = own;
    this.host = host;
    this.local = local;
    this.inherited = inherited;
  }

  /** What the job would respect without the inherited policies that have certain IDs. */
  public OtherJobs without(Predicate<String> isReplaced) {
    var rest = inherited.stream().filter(job -> !isReplaced.test(job.policy.id())).toList();
    return new OtherJobs(own, host, local, rest);
  }

  /** Finds out to which of these VMs the policies of other hosts apply. */
  public OtherJobs forVms(List<Vm> vms, Origins origins) throws IOException {
    List<OtherJob> found = new ArrayList<>();
    for (OtherJob job : inherited) {
      String other = job.policy.host();
      Set<String> uuids = new HashSet<>(job.policy.vms());
      for (Vm vm : vms) {
        if (!job.appliesTo(vm, host)
            && job.appliesTo(vm, other)
            && !own.ownKept(vm).covers(job.kept(vm))
            && origins.include(vm, other)) {
          uuids.add(vm.uuid());
        }
      }
      found.add(new OtherJob(job.policy.withVms(uuids), null));
    }
    return new OtherJobs(own, host, local, found);
  }

  private Stream<OtherJob> all() {
    return Stream.concat(local.stream(), inherited.stream());
  }

  public Kept kept(Vm vm) {
    return all()
        .filter(job -> job.appliesTo(vm, host))
        .map(job -> job.kept(vm))
        .reduce(own.ownKept(vm), Kept::union);
  }

  /** {@code push} takes one time zone, so it removes nothing while the jobs differ in that. */
  public Kept pushed(String destination) {
    Kept kept =
        all()
            .filter(job -> job.policy.pushesTo(destination))
            .map(OtherJob::pushed)
            .reduce(own.ownPushed(), Kept::union);
    return kept.retention().otherZones().isEmpty()
        ? kept
        : new Kept(Retention.NOTHING, kept.manualDays());
  }

  /** The inherited policies that concern these VMs or the job's destinations. */
  Stream<RecordedPolicy> inheritedFor(List<Vm> vms) {
    return inherited.stream()
        .filter(job ->
            vms.stream().anyMatch(vm -> job.appliesTo(vm, host))
                || own.destinations(Key.PUSH).stream().anyMatch(job.policy::pushesTo))
        .map(job -> job.policy);
  }

  /** Names the jobs of this installation that make this one keep more than its settings say. */
  public List<String> warnings(List<Vm> vms) {
    OtherJobs none = new OtherJobs(own, host, List.of(), List.of());
    return local.stream()
        .flatMap(job ->
            none.excess(job, vms).stream()
                .map(excess ->
                    "retention also keeps what the job %s keeps (%s); if that job is no longer used, run 'intarsia backups --forget %s' on this store"
                        .formatted(job.policy.name(), excess, ShellQuoting.of(job.policy.name()))))
        .toList();
  }

  public List<Wider> wider(List<Vm> vms) {
    OtherJobs onlyLocal = without(_ -> true);
    return inherited.stream()
        .flatMap(job ->
            onlyLocal.excess(job, vms).stream()
                .map(excess ->
                    new Wider(
                        job.policy.id(),
                        job.policy.isOfReceived()
                            ? "retention keeps all backups of the VMs that were copied from another store, whose policy is unknown"
                            : "retention also keeps what the store has recorded for the job %s (%s)"
                                .formatted(job.policy.name(), excess))))
        .toList();
  }

  /** Describes the policies of a job that keep more than these jobs do, if it has any. */
  private Optional<String> excess(OtherJob job, List<Vm> vms) {
    Map<String, List<String>> subjects = new LinkedHashMap<>();
    for (Vm vm : vms) {
      if (job.appliesTo(vm, host) && !kept(vm).covers(job.kept(vm))) {
        subjects
            .computeIfAbsent(job.kept(vm).textBeside(kept(vm)), _ -> new ArrayList<>())
            .add(vm.name());
      }
    }
    List<String> parts = new ArrayList<>();
    subjects.forEach((policy, names) ->
        parts.add((names.size() == 1 ? names.getFirst() : names.size() + " VMs") + ": " + policy));
    for (String to : own.destinations(Key.PUSH)) {
      if (job.policy.pushesTo(to) && !pushed(to).covers(job.pushed())) {
        boolean isOneZone = pushed(to).union(job.pushed()).retention().otherZones().isEmpty();
        parts.add(
            "push: "
                + (isOneZone
                    ? job.pushed().textBeside(pushed(to))
                    : "all, because the time zones differ"));
      }
    }
    return parts.stream().distinct().reduce((a, b) -> a + "; " + b);
  }
}
