package io.intarsia.library.history;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which versions of an image a retention policy removes. Only intact, unprotected versions
 * with a reliable date count towards a rule. The others stay until the rule is satisfied by newer
 * ones, so the newest intact version is always kept.
 *
 * <p>If the backups of a VM differ in their disks, the rules are also applied to those that have a
 * given set of the VM's current disks, so that a partial backup never displaces a fuller one. If an
 * image holds the backups of several VMs, the rules are applied to each VM.
 */
public final class RetentionPlan {
  /** What retention needs to know about a version, which may have been removed. */
  record Entry(int number, Instant time, State state, boolean isDefault) {
    static Entry of(VersionSummary version, Instant time, boolean isDefault) {
      State state = State.of(version.removed() != null, version.isProtected(), version.lost() > 0);
      return new Entry(version.version(), time, state, isDefault);
    }
  }

  enum State {
    INTACT,
    DAMAGED,
    PROTECTED,
    REMOVED;

    static State of(boolean isRemoved, boolean isProtected, boolean isDamaged) {
      return isRemoved ? REMOVED : isProtected ? PROTECTED : isDamaged ? DAMAGED : INTACT;
    }
  }

  private final List<Entry> history;
  private final Retention policy;
  private final Timeline timeline;
  private final BitSet kept = new BitSet();

  /**
   * The disks of each version that counts, by its index, as {@code UUID/vda}. The UUID itself is
   * listed like a disk, even for a damaged backup.
   */
  private final Map<Integer, Set<String>> disks = new HashMap<>();

  /** The sets of disks for which the rules are applied. */
  private final Set<Set<String>> diskSets = new HashSet<>(Set.of(Set.of()));

  /** The disks that each VM had at its newest backup, by its UUID. */
  private final Map<String, Set<String>> currentDisks = new HashMap<>();

  /**
   * @param history all versions that the image has or had, oldest first
   */
  RetentionPlan(List<Entry> history, Retention policy, Instant now) {
    this.history = history;
    this.policy = policy;
    this.timeline = new Timeline(history.stream().map(Entry::time).toList(), now);
    applyRules();
  }

  /** Also keeps the backups that only ones with fewer disks, or of other VMs, would displace. */
  RetentionPlan considering(BackupDisks source) throws IOException {
    if (expired().isEmpty()) {
      return this;
    }
    for (int i = history.size() - 1; i >= 0; i--) {
      if (isRemovable(i)) {
        readDisks(i, source);
      }
    }
    diskSets.addAll(vms());
    applyRules();
    return this;
  }

  private void readDisks(int index, BackupDisks source) throws IOException {
    int number = history.get(index).number();
    String vm = source.vm(number);
    Set<String> stored = qualified(vm, counts(index) ? source.stored(number) : Set.of());
    Set<String> current = currentDisks.computeIfAbsent(vm, _ -> new HashSet<>());
    if (current.isEmpty() && !stored.isEmpty()) {
      current.addAll(stored);
      current.addAll(qualified(vm, source.defined(number)));
    }
    diskSets.add(stored.stream().filter(current::contains).collect(Collectors.toSet()));
    if (!vm.isEmpty()) {
      stored.add(vm);
    }
    disks.put(index, stored);
  }

  private static Set<String> qualified(String vm, Set<String> targets) {
    return targets.stream()
        .map(each -> vm + "/" + each)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** For each VM, the set with which {@link #hasDisks} selects all its backups. */
  List<Set<String>> vms() {
    return currentDisks.keySet().stream().filter(vm -> !vm.isEmpty()).map(Set::of).toList();
  }

  private void applyRules() {
    int last = policy.ruleSets().stream().mapToInt(Retention::last).max().orElseThrow();
    diskSets.forEach(required -> keepLast(Math.max(1, last), required));
    for (PeriodRule rule : PeriodRule.of(policy)) {
      BitSet reliable = timeline.reliable(rule.harmlessJump());
      diskSets.forEach(required -> keepPeriods(rule, reliable, required));
    }
  }

  /**
   * The numbers of the versions that a policy would remove after one more backup.
   *
   * @param versions the existing versions of an image
   * @param removed its removed versions
   * @param vm the UUID of the VM to be backed up
   * @param excluded the disks that the backup leaves out
   */
  public static List<Integer> afterBackup(
      List<VersionSummary> versions,
      List<VersionSummary> removed,
      BackupDisks disks,
      String vm,
      Set<String> excluded,
      Retention policy,
      Instant now)
      throws IOException {
    if (policy.equals(Retention.NOTHING) || versions.isEmpty()) {
      return List.of();
    }
    List<Entry> history = new ArrayList<>();
    for (VersionSummary each : interleaved(versions, removed)) {
      boolean isPinned = each.isDefault() && !each.equals(versions.getLast());
      history.add(Entry.of(each, Instant.parse(each.created()), isPinned));
    }
    int next = history.stream().mapToInt(Entry::number).max().orElseThrow() + 1;
    history.add(new Entry(next, now, State.INTACT, false));
    Set<String> defined = lastDisks(vm, versions, disks);
    Set<String> included = new HashSet<>(defined);
    included.removeAll(excluded);
    return new RetentionPlan(history, policy, now)
        .considering(new WithNext(disks, next, vm, included, defined))
        .expired();
  }

  /** Whether a new version's date fits the existing and removed versions before it. */
  public static boolean isPlausible(
      List<VersionSummary> versions, List<VersionSummary> removed, Instant date) {
    List<Instant> times = new ArrayList<>();
    interleaved(versions, removed).forEach(each -> times.add(Instant.parse(each.created())));
    times.add(date);
    return new Timeline(times, date).reliable(Timeline.MONTH).get(times.size() - 1);
  }

  /** Merges two lists by number, and keeps the order of each. */
  private static List<VersionSummary> interleaved(List<VersionSummary> a, List<VersionSummary> b) {
    List<VersionSummary> all = new ArrayList<>();
    int next = 0;
    for (VersionSummary each : a) {
      while (next < b.size() && b.get(next).version() < each.version()) {
        all.add(b.get(next++));
      }
      all.add(each);
    }
    all.addAll(b.subList(next, b.size()));
    return all;
  }

  /** The disks that a VM had at its newest backup. */
  private static Set<String> lastDisks(String vm, List<VersionSummary> versions, BackupDisks disks)
      throws IOException {
    for (VersionSummary each : versions.reversed()) {
      if (disks.vm(each.version()).equals(vm)) {
        Set<String> all = new HashSet<>(disks.defined(each.version()));
        all.addAll(disks.stored(each.version()));
        return all;
      }
    }
    return Set.of();
  }

  private record WithNext(
      BackupDisks earlier, int next, String uuid, Set<String> included, Set<String> all)
      implements BackupDisks {
    @Override
    public String vm(int version) throws IOException {
      return version == next ? uuid : earlier.vm(version);
    }

    @Override
    public Set<String> stored(int version) throws IOException {
      return version == next ? included : earlier.stored(version);
    }

    @Override
    public Set<String> defined(int version) throws IOException {
      return version == next ? all : earlier.defined(version);
    }
  }

  /** The numbers of the versions to remove, in the order of the history. */
  List<Integer> expired() {
    return IntStream.range(0, history.size())
        .filter(i -> isRemovable(i) && !kept.get(i) && !history.get(i).isDefault())
        .mapToObj(i -> history.get(i).number())
        .toList();
  }

  /** The number of the newest version that counts; there is one if any version has expired. */
  int newestIntact() {
    return history
        .get(IntStream.range(0, history.size()).filter(this::counts).max().orElseThrow())
        .number();
  }

  /** Warns if an implausible date on the newest version delays removals. */
  List<String> warnings(String image) {
    int newest = history.size() - 1;
    if (newest < 0
        || PeriodRule.of(policy).isEmpty()
        || history.get(newest).state() == State.REMOVED
        || timeline.reliable(Timeline.MONTH).get(newest)) {
      return List.of();
    }
    Entry entry = history.get(newest);
    return List.of(
        ("the date of %s@%d, %s, does not fit the versions before it; check the clock. Retention"
                + " keeps extra versions until the clock has run steadily for up to a month")
            .formatted(image, entry.number(), entry.time().truncatedTo(ChronoUnit.SECONDS)));
  }

  Timeline timeline() {
    return timeline;
  }

  /** Keeps a version that no rule of the policy selects. */
  void keep(int index) {
    kept.set(index);
  }

  /** Whether a version counts towards the limit of a rule. */
  boolean counts(int index) {
    return isRemovable(index) && history.get(index).state() == State.INTACT;
  }

  private boolean isRemovable(int index) {
    Entry entry = history.get(index);
    return (entry.state() == State.INTACT || entry.state() == State.DAMAGED)
        && !policy.exempt().contains(entry.number());
  }

  Set<Set<String>> diskSets() {
    return diskSets;
  }

  boolean hasDisks(int index, Set<String> required) {
    return disksOf(index).containsAll(required);
  }

  private Set<String> disksOf(int index) {
    return disks.getOrDefault(index, Set.of());
  }

  private void keepLast(int count, Set<String> required) {
    int left = count;
    for (int i = history.size() - 1; i >= 0 && left > 0; i--) {
      if (hasDisks(i, required)) {
        keep(i);
        left -= counts(i) ? 1 : 0;
      }
    }
  }

  /**
   * Keeps the newest version of each period, and any earlier one with a disk that the later ones
   * lack. A disk that the VM no longer has thus expires with its periods.
   */
  private void keepPeriods(PeriodRule rule, BitSet reliable, Set<String> required) {
    int left = rule.count();
    Instant counted = null;
    List<Integer> keptInPeriod = new ArrayList<>();
    for (int i = history.size() - 1; i >= 0; i--) {
      Instant period = rule.period(history.get(i).time());
      boolean isNew = !period.equals(counted);
      if (left == 0 && (isNew || !reliable.get(i))) {
        return;
      }
      if (!reliable.get(i)) {
        keptInPeriod.clear(); // the clock was changed here, so an equal date may be another day
      }
      Set<String> own = disksOf(i);
      if (!own.containsAll(required)
          || (!isNew && keptInPeriod.stream().anyMatch(later -> hasDisks(later, own)))) {
        continue;
      }
      keep(i);
      if (counts(i) && reliable.get(i)) {
        if (isNew) {
          left--;
          counted = period;
          keptInPeriod.clear();
        }
        keptInPeriod.add(i);
      }
    }
  }
}
