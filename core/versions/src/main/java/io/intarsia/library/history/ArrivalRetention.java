package io.intarsia.library.history;

import io.intarsia.library.history.RetentionPlan.Entry;
import io.intarsia.library.history.RetentionPlan.State;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Retention by the order and time in which versions arrived in a store. A sender chooses the number
 * and creation time of what it pushes, but has no influence on these.
 *
 * <p>A history that arrives on one day is not thinned out to that day: its creation times keep
 * additional versions. They never affect a version that arrived on another day.
 *
 * @param within also keeps all that arrived within this time of the newest; zero for none
 */
public record ArrivalRetention(Retention periods, Duration within) {

  /**
   * Plans the removal, as a dry run. The default and the newest version stay, and so does any whose
   * arrival is unknown.
   *
   * @param versions the existing versions of the image
   * @param log the log of the image
   */
  public RemoveResult plan(
      String image,
      List<VersionSummary> versions,
      List<LogEntry> log,
      BackupDisks disks,
      Instant now)
      throws IOException {
    Map<Integer, VersionSummary> present = new HashMap<>();
    versions.forEach(version -> present.put(version.version(), version));
    List<Entry> history = new ArrayList<>();
    List<Instant> created = new ArrayList<>();
    for (LogEntry entry : log) {
      if (entry.action().equals("checkin")) {
        int number = Objects.requireNonNull(entry.version()).intValue();
        Instant arrived = Instant.parse(Objects.requireNonNull(entry.time()));
        VersionSummary version = present.get(number);
        history.add(
            version == null
                ? new Entry(number, arrived, State.REMOVED, false)
                : Entry.of(
                    version, arrived, version.isDefault() || version.equals(versions.getLast())));
        created.add(version == null ? Instant.MAX : Instant.parse(version.created()));
      }
    }
    RetentionPlan plan = new RetentionPlan(history, periods, now).considering(disks);
    if (within.isPositive()) {
      keepWithin(plan, history, Set.of());
      plan.vms().forEach(vm -> keepWithin(plan, history, vm));
    }
    for (PeriodRule rule : PeriodRule.of(periods)) {
      plan.diskSets().forEach(required -> keepBacklogs(plan, history, created, rule, required));
    }
    return new RemoveResult(
        image, plan.expired().stream().sorted().toList(), true, plan.warnings(image), List.of());
  }

  /** Counts back from the newest intact version whose arrival time is reliable. */
  private void keepWithin(RetentionPlan plan, List<Entry> history, Set<String> required) {
    BitSet reliable = plan.timeline().reliable(Duration.ZERO);
    Instant newest = null;
    for (int i = history.size() - 1; i >= 0; i--) {
      if (!plan.hasDisks(i, required)) {
        continue;
      }
      Instant arrived = history.get(i).time();
      if (reliable.get(i) && newest == null && plan.counts(i)) {
        newest = arrived;
      }
      if (reliable.get(i)
          && newest != null
          && Duration.between(arrived, newest).compareTo(within) >= 0) {
        return;
      }
      plan.keep(i);
    }
  }

  /**
   * Applies a rule to each day's arrivals by their creation times. Later days use up the rule's
   * periods by their arrival times alone, which a sender cannot forge.
   */
  private static void keepBacklogs(
      RetentionPlan plan,
      List<Entry> history,
      List<Instant> created,
      PeriodRule rule,
      Set<String> required) {
    BitSet reliable = plan.timeline().reliable(rule.harmlessJump());
    Set<Instant> ofLaterDays = new HashSet<>();
    for (List<Integer> day : days(history, rule).reversed()) {
      Set<Instant> covered = new HashSet<>(ofLaterDays);
      Map<Integer, Instant> times = plausibleTimes(day, history, created);
      for (int i : day.reversed()) {
        if (!plan.hasDisks(i, required)) {
          continue;
        }
        Instant period = rule.period(times.getOrDefault(i, history.get(i).time()));
        if (covered.size() < rule.count() && !covered.contains(period)) {
          plan.keep(i);
          if (plan.counts(i)) {
            covered.add(period);
          }
        }
        if (plan.counts(i) && reliable.get(i) && ofLaterDays.size() < rule.count()) {
          ofLaterDays.add(rule.period(history.get(i).time()));
        }
      }
    }
  }

  /** The indexes of the history, grouped by day of arrival. */
  private static List<List<Integer>> days(List<Entry> history, PeriodRule rule) {
    List<List<Integer>> days = new ArrayList<>();
    LocalDate before = null;
    for (int i = 0; i < history.size(); i++) {
      LocalDate day = LocalDate.ofInstant(history.get(i).time(), rule.zone());
      if (!day.equals(before)) {
        days.add(new ArrayList<>());
      }
      days.getLast().add(i);
      before = day;
    }
    return days;
  }

  /**
   * The creation times of one day's arrivals, where they precede the arrival and ascend. A later
   * push therefore cannot pose as part of an earlier history.
   */
  private static Map<Integer, Instant> plausibleTimes(
      List<Integer> day, List<Entry> history, List<Instant> created) {
    Map<Integer, Instant> times = new HashMap<>();
    Instant latest = Instant.MIN;
    for (int i : day) {
      Instant time = created.get(i);
      if (time.isAfter(latest) && !time.isAfter(history.get(i).time())) {
        times.put(i, time);
        latest = time;
      }
    }
    return times;
  }
}
