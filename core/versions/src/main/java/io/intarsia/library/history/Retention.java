package io.intarsia.library.history;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A retention policy with the rules of restic's {@code forget}. It keeps the newest version in each
 * of the most recent hours, days, weeks, months or years that have a version. A version is kept if
 * any rule keeps it. Weeks begin on Monday. Versions that are damaged, protected or wrongly dated
 * do not count, and a VM backup without one of the VM's disks does not displace one that has it.
 *
 * @param last the number of newest versions to keep
 * @param daily the number of daily versions to keep
 * @param weekly the number of weekly versions to keep
 * @param monthly the number of monthly versions to keep
 * @param timeZone the ID of the time zone in which periods begin; null for UTC
 * @param grace whether gc keeps the removed versions for two days, so that they can be undeleted
 * @param exempt the numbers of versions to treat as protected
 * @param hourly the number of hourly versions to keep
 * @param yearly the number of yearly versions to keep
 * @param otherZones further rules that keep versions, which {@link #union} adds. Only their counts
 *     and time zones apply
 */
public record Retention(
    int last,
    int daily,
    int weekly,
    int monthly,
    @Nullable String timeZone,
    boolean grace,
    List<Integer> exempt,
    int hourly,
    int yearly,
    List<Retention> otherZones) {
  /** The names of the rules, as in the option {@code --keep-daily}. */
  public static final List<String> RULES =
      List.of("last", "hourly", "daily", "weekly", "monthly", "yearly");

  /** Keeps no versions. Every policy whose counts are all 0 equals this one. */
  public static final Retention NOTHING = new Retention(0, 0, 0, 0);

  public Retention {
    if (IntStream.of(last, hourly, daily, weekly, monthly, yearly).anyMatch(count -> count < 0)) {
      throw new IllegalArgumentException("retention counts must not be negative");
    }
    otherZones = otherZones.stream().filter(other -> !other.equals(NOTHING)).toList();
    boolean hasRules =
        (last | hourly | daily | weekly | monthly | yearly) != 0 || !otherZones.isEmpty();
    ZoneId zone = hasRules && timeZone != null ? zone(timeZone) : ZoneOffset.UTC;
    timeZone = zone.normalized().equals(ZoneOffset.UTC) ? null : zone.getId();
    grace &= hasRules;
    exempt = hasRules ? List.copyOf(exempt) : List.of();
  }

  /** A policy without hourly and yearly rules. */
  public Retention(
      int last,
      int daily,
      int weekly,
      int monthly,
      @Nullable String timeZone,
      boolean grace,
      List<Integer> exempt) {
    this(last, daily, weekly, monthly, timeZone, grace, exempt, 0, 0, List.of());
  }

  /** A policy without hourly and yearly rules, whose days are in UTC. */
  public Retention(int last, int daily, int weekly, int monthly) {
    this(last, daily, weekly, monthly, null, false, List.of());
  }

  /**
   * A policy whose periods are in UTC.
   *
   * @param counts gives the count for each name in {@link #RULES}, or 0
   */
  public static Retention of(ToIntFunction<String> counts) {
    return new Retention(
        counts.applyAsInt("last"),
        counts.applyAsInt("daily"),
        counts.applyAsInt("weekly"),
        counts.applyAsInt("monthly"),
        null,
        false,
        List.of(),
        counts.applyAsInt("hourly"),
        counts.applyAsInt("yearly"),
        List.of());
  }

  /**
   * Parses a time zone: a name such as {@code Europe/Berlin} in any case, an offset, or {@code
   * local} for that of this host.
   *
   * @throws IllegalArgumentException if there is no such time zone
   */
  public static ZoneId zone(String name) {
    String word = name.strip();
    if (word.equalsIgnoreCase("local")) {
      return LocalZone.of(System.getenv("TZ"));
    }
    try {
      return ZoneId.of(
          ZoneId.getAvailableZoneIds().stream()
              .filter(word::equalsIgnoreCase)
              .findAny()
              .orElse(word));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a time zone; use a name such as Europe/Berlin, UTC or local", e);
    }
  }

  /** The counts above 0 in the order of {@link #RULES}, without those of {@link #otherZones}. */
  public Map<String, Integer> counts() {
    int[] values = {last, hourly, daily, weekly, monthly, yearly};
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      if (values[i] > 0) {
        counts.put(RULES.get(i), values[i]);
      }
    }
    return counts;
  }

  /** A copy whose days begin at midnight in a time zone. */
  public Retention in(ZoneId zone) {
    return with(zone.getId(), grace, exempt, otherZones);
  }

  /** A copy with a {@link #grace} period. */
  public Retention withGrace() {
    return with(timeZone, true, exempt, otherZones);
  }

  /** A copy with other {@link #exempt} versions. */
  public Retention exempting(List<Integer> numbers) {
    return with(timeZone, grace, numbers, otherZones);
  }

  /** A policy that keeps every version that this policy or the other keeps. */
  public Retention union(Retention other) {
    if (equals(NOTHING)) {
      return other;
    }
    Map<String, Integer> counts = counts();
    List<Retention> others = new ArrayList<>(otherZones);
    for (Retention set : other.ruleSets()) {
      if (Objects.equals(set.timeZone, timeZone)) {
        set.counts().forEach((rule, count) -> counts.merge(rule, count, Math::max));
      } else {
        others.add(set.with(set.timeZone, false, List.of(), List.of()));
      }
    }
    List<Integer> both = Stream.concat(exempt.stream(), other.exempt.stream()).distinct().toList();
    return of(rule -> counts.getOrDefault(rule, 0))
        .with(timeZone, grace || other.grace, both, others);
  }

  private Retention with(
      @Nullable String zone, boolean hasGrace, List<Integer> numbers, List<Retention> others) {
    return new Retention(
        last, daily, weekly, monthly, zone, hasGrace, numbers, hourly, yearly, others);
  }

  /** This policy, and those that it includes. */
  List<Retention> ruleSets() {
    return Stream.concat(
            Stream.of(this), otherZones.stream().flatMap(other -> other.ruleSets().stream()))
        .toList();
  }

  ZoneId zoneOfDays() {
    return timeZone == null ? ZoneOffset.UTC : ZoneId.of(timeZone);
  }
}
