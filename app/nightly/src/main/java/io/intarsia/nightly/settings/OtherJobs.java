package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.history.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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

  /** {@code push} takes one time zone, so it removes nothing while the jobs differ in that. */
  Retention widen(Retention own, String destination) {
    Retention all =
        jobs.stream()
            .filter(job -> job.pushesTo(destination))
            .map(job -> job.pushRetention(destination))
            .reduce(own, OtherJobs::union);
    return all.otherZones().isEmpty() ? all : Retention.NOTHING;
  }

  private static Retention union(Retention one, Retention other) {
    if (one.equals(Retention.NOTHING) || other.equals(Retention.NOTHING)) {
      return Retention.NOTHING;
    }
    return one.union(other);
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
                    + " setting or pushes with another time zone"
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
    if (!widened.equals(own)) {
      wider.add(widened);
    }
  }
}
