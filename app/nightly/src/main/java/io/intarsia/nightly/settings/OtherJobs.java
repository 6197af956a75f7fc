package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.ShellQuoting;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.history.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Widens a job's policies, so that it removes nothing that another job would keep. As in the
 * settings, {@link Retention#NOTHING} stands for keeping every backup.
 */
record OtherJobs(List<OtherJob> jobs) {
  /** A job with the same settings file on another host is this job: VMs migrate between them. */
  OtherJobs(List<NightlyRun> latest, String host, String ownJob) {
    String recorded = new NightlyRun.Setting("", ownJob, "").value();
    this(
        latest.stream()
            .filter(run -> !run.job().isEmpty() && !run.job().equals(recorded))
            .filter(run -> run.isCurrent(latest))
            .map(run -> new OtherJob(run, run.host().equals(host)))
            .toList());
  }

  Retention widen(Retention own, Vm vm) {
    return jobs.stream()
        .filter(job -> job.backsUp(vm))
        .map(job -> job.retention(vm))
        .reduce(own, OtherJobs::union);
  }

  Retention widen(Retention own, String destination) {
    return jobs.stream()
        .filter(job -> job.pushesTo(destination))
        .map(job -> job.pushRetention(destination))
        .reduce(own, OtherJobs::union);
  }

  /** A step takes one time zone, so nothing is removed while two jobs count days differently. */
  private static Retention union(Retention one, Retention other) {
    if (one.equals(Retention.NOTHING) || other.equals(Retention.NOTHING)) {
      return Retention.NOTHING;
    }
    List<String> zones =
        Stream.of(one, other)
            .filter(each -> !each.counts().keySet().equals(Set.of("last")))
            .map(each -> Objects.requireNonNullElse(each.timeZone(), "UTC"))
            .distinct()
            .toList();
    if (zones.size() > 1) {
      return Retention.NOTHING;
    }
    var zone = Retention.zone(zones.isEmpty() ? "UTC" : zones.getFirst());
    return one.in(zone).union(other.in(zone));
  }

  /**
   * Names the jobs that make this one keep more than its own settings say.
   *
   * @param own this job's policy for each of its VMs
   */
  List<String> warnings(Map<Vm, Retention> own, List<String> destinations, Retention offsite) {
    List<String> warnings = new ArrayList<>();
    for (OtherJob job : jobs) {
      OtherJobs only = new OtherJobs(List.of(job));
      List<Retention> wider = new ArrayList<>();
      own.forEach((vm, policy) -> addIfWider(wider, policy, only.widen(policy, vm)));
      destinations.forEach(to -> addIfWider(wider, offsite, only.widen(offsite, to)));
      if (!wider.isEmpty()) {
        String what =
            wider.contains(Retention.NOTHING)
                ? "retention is suspended, because the job %s keeps all backups, has a wrong"
                    + " setting or uses another time zone"
                : "retention also keeps what the job %s keeps";
        warnings.add(
            what.replace("%s", job.name())
                + "; if that job is no longer used, run 'intarsia backups --forget "
                + ShellQuoting.of(job.name())
                + "' on this store");
      }
    }
    return warnings;
  }

  private static void addIfWider(List<Retention> wider, Retention own, Retention widened) {
    if (!widened.counts().equals(own.counts())) {
      wider.add(widened);
    }
  }
}
