package io.intarsia.library.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.history.RetentionPlan.Entry;
import io.intarsia.library.history.RetentionPlan.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RetentionTest {
  private static final Instant LATER = Instant.parse("2030-01-01T00:00:00Z");

  /** One week spans the end of 2026 and the start of 2027; 2027-01-03 is its Sunday. */
  private static final List<Instant> CREATED =
      Stream.of(
              "2026-10-31T23:59:59Z",
              "2026-11-01T00:00:00Z",
              "2026-12-28T01:00:00Z",
              "2026-12-31T10:00:00Z",
              "2026-12-31T20:00:00Z",
              "2027-01-01T00:00:00Z",
              "2027-01-03T12:00:00Z",
              "2027-01-04T12:00:00Z")
          .map(Instant::parse)
          .toList();

  @ParameterizedTest
  @CsvSource({
    "1, 0, 0, 0, 7",
    "3, 0, 0, 0, 5 6 7",
    "99, 0, 0, 0, 0 1 2 3 4 5 6 7",
    "0, 1, 0, 0, 7",
    "0, 4, 0, 0, 4 5 6 7",
    "0, 0, 2, 0, 6 7",
    "0, 0, 3, 0, 1 6 7",
    "0, 0, 0, 3, 1 4 7",
    "0, 0, 0, 9, 0 1 4 7",
    "2, 3, 1, 2, 4 5 6 7",
  })
  void keepsTheNewestOfEachPeriod(int last, int daily, int weekly, int monthly, String kept) {
    assertThat(kept(new Retention(last, daily, weekly, monthly), intact(CREATED)))
        .map(String::valueOf)
        .containsExactly(kept.split(" "));
  }

  @Test
  void resolvesTheLocalZoneAndRejectsUnsupportedOnes(@TempDir Path etc) throws IOException {
    Path zone = Files.createDirectories(etc.resolve("zoneinfo/Europe")).resolve("Berlin");
    Path link = Files.createSymbolicLink(etc.resolve("localtime"), Files.createFile(zone));
    for (String tz : List.of("Europe/Berlin", ":Europe/Berlin", ":" + link)) {
      assertThat(LocalZone.of(tz).getId()).isEqualTo("Europe/Berlin");
    }
    for (String tz : List.of("CET-1CEST,M3.5.0,M10.5.0/3", "GMT+2", ":" + etc.resolve("none"))) {
      assertThatThrownBy(() -> LocalZone.of(tz)).hasMessageContaining("TZ=" + tz);
    }
  }

  @Test
  void rejectsNegativeCounts() {
    assertThatThrownBy(() -> new Retention(1, -1, 0, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static List<Entry> intact(List<Instant> times) {
    return history(times, "i".repeat(times.size()));
  }

  /** Takes a letter for each version: intact, damaged, protected or removed. */
  private static List<Entry> history(List<Instant> times, String states) {
    List<State> byLetter = List.of(State.INTACT, State.DAMAGED, State.PROTECTED, State.REMOVED);
    return IntStream.range(0, states.length())
        .mapToObj(
            i -> new Entry(i, times.get(i), byLetter.get("idpr".indexOf(states.charAt(i))), false))
        .toList();
  }

  private static List<Integer> kept(Retention policy, List<Entry> history) {
    List<Integer> expired = new RetentionPlan(history, policy, LATER).expired();
    return history.stream()
        .filter(each -> each.state() != State.REMOVED && !expired.contains(each.number()))
        .map(Entry::number)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0, iiiidd, 2 3 4 5",
    "0, 2, iiiidd, 2 3 4 5",
    "0, 2, diidii, 4 5",
    "1, 0, iddddd, 0 1 2 3 4 5",
    "0, 1, dddddd, 0 1 2 3 4 5",
    "2, 0, piiiip, 0 3 4 5",
    "0, 2, piiirp, 0 2 3 5",
  })
  void onlyIntactUnprotectedVersionsCount(int last, int daily, String states, String kept) {
    List<Instant> nights =
        IntStream.range(0, states.length()).mapToObj(RetentionTest::night).toList();
    assertThat(kept(new Retention(last, daily, 0, 0), history(nights, states)))
        .map(String::valueOf)
        .containsExactly(kept.split(" "));
  }

  @Test
  void daysFollowTheTimeZone() {
    List<Entry> aroundMidnightInBerlin =
        intact(
            List.of(Instant.parse("2026-07-01T21:30:00Z"), Instant.parse("2026-07-01T22:30:00Z")));
    Retention policy = new Retention(0, 7, 0, 0);
    assertThat(kept(policy, aroundMidnightInBerlin)).containsExactly(1);
    assertThat(kept(policy.in(Retention.zone(" europe/berlin")), aroundMidnightInBerlin))
        .containsExactly(0, 1);
    assertThat(Retention.NOTHING.in(Retention.zone("Asia/Tokyo")).withGrace())
        .isEqualTo(Retention.NOTHING);
  }

  private static Retention only(String rule, int count) {
    return Retention.of(name -> name.equals(rule) ? count : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "yearly, 9, UTC, 2025-06-01T00:00 2026-12-31T22:30 2026-12-31T23:30 2027-05-01T00:00, 0 2 3",
    "yearly, 2, Europe/Berlin, 2025-06-01T00:00 2026-12-31T22:30 2026-12-31T23:30 2027-05-01T00:00, 1 3",
    "hourly, 2, UTC, 2026-07-01T08:00 2026-07-01T09:00 2026-07-01T09:59 2026-07-02T09:00, 2 3",
    "hourly, 9, Asia/Kolkata, 2026-07-01T08:20 2026-07-01T08:40 2026-07-01T09:20, 0 2",
    // Local time is 02:10 and 02:50, and both repeat when daylight saving time ends.
    "hourly, 9, Europe/Berlin, 2026-10-25T00:10 2026-10-25T00:50 2026-10-25T01:10 2026-10-25T01:50, 1 3",
    "hourly, 2, Europe/Berlin, 2026-03-28T23:30 2026-03-29T00:30 2026-03-29T01:30, 1 2",
    // This day has its first hour twice.
    "daily, 9, America/Havana, 2026-11-01T04:30 2026-11-01T05:30 2026-11-01T12:00, 2",
  })
  void periodsFollowTheLocalClock(String rule, int count, String zone, String utc, String kept) {
    List<Instant> times =
        Stream.of(utc.split(" ", -1)).map(time -> Instant.parse(time + ":00Z")).toList();
    Retention policy = only(rule, count).in(Retention.zone(zone));
    assertThat(kept(policy, intact(times))).map(String::valueOf).containsExactly(kept.split(" "));
  }

  @Test
  void unionKeepsVersionsThatEitherPolicyKeeps() {
    Random random = new Random(1);
    List<String> zones = List.of("UTC", "Asia/Kolkata", "America/Los_Angeles");
    List<Entry> history =
        intact(
            random.longs(150, 0, 700L * 86_400).sorted().mapToObj(night(0)::plusSeconds).toList());
    for (int round = 0; round < 30; round++) {
      Retention union = Retention.NOTHING;
      Set<Integer> expected = new TreeSet<>();
      for (int i = 0; i < 3; i++) {
        Retention policy =
            Retention.of(_ -> random.nextInt(2) * random.nextInt(20))
                .in(Retention.zone(zones.get(random.nextInt(zones.size()))));
        expected.addAll(kept(policy, history));
        union = random.nextBoolean() ? union.union(policy) : policy.union(union);
      }
      assertThat(kept(union, history)).as("%s", union).containsExactlyElementsOf(expected);
    }
  }

  /** Takes two backups a day, and applies the policy after each. See {@link ListedDisks}. */
  @ParameterizedTest
  @CsvSource({
    "excluded once, daily, 2, AB Ab AB AB, 0 1 3",
    "excluded once, last, 1, AB AB Ab, 1 2",
    "excluded in turn, daily, 1, AB aB Ab, 0 1 2",
    "excluded for good, last, 2, AB AB AB Ab Ab Ab Ab, 1 2 5 6",
    "included again, last, 2, AB AB Ab Ab AB AB, 4 5",
    "always excluded, daily, 2, Ab Ab Ab Ab Ab Ab, 3 5",
    "detached for a while, daily, 2, AB A AB AB, 0 1 3",
    "removed, daily, 2, AB AB AB A A A, 2 3 5",
    "removed long ago, daily, 2, AB AB AB A A A A A, 5 7",
    "excluded and then removed, last, 1, AB Ab Ab A, 3",
    "added, daily, 2, A A A AB AB AB, 3 5",
  })
  void partialBackupsDoNotDisplaceMoreCompleteOnes(
      String situation, String rule, int count, String disks, String kept) throws IOException {
    Map<Integer, String> letters = new HashMap<>();
    List<Entry> history = new ArrayList<>();
    for (String each : disks.split(" ", -1)) {
      Instant now = night(0).plus(Duration.ofHours(12L * history.size()));
      letters.put(history.size(), each);
      history.add(new Entry(history.size(), now, State.INTACT, false));
      RetentionPlan plan = new RetentionPlan(history, only(rule, count), now);
      for (int number : plan.considering(new ListedDisks(letters)).expired()) {
        history.set(number, new Entry(number, history.get(number).time(), State.REMOVED, false));
      }
    }
    assertThat(history)
        .as(situation)
        .filteredOn(each -> each.state() == State.INTACT)
        .map(each -> String.valueOf(each.number()))
        .containsExactly(kept.split(" "));
  }

  private static Instant night(int number) {
    return Instant.parse("2026-01-01T02:00:00Z").plus(Duration.ofDays(number));
  }

  /** Takes a backup at each time, and returns the versions that exist after each of them. */
  private static List<List<Integer>> simulateBackups(Retention policy, List<Instant> times) {
    List<List<Integer>> after = new ArrayList<>();
    List<Entry> history = new ArrayList<>();
    for (Instant now : times) {
      history.add(new Entry(history.size(), now, State.INTACT, false));
      for (int number : new RetentionPlan(history, policy, now).expired()) {
        history.set(number, new Entry(number, times.get(number), State.REMOVED, false));
      }
      after.add(
          history.stream()
              .filter(each -> each.state() == State.INTACT)
              .map(Entry::number)
              .toList());
    }
    return after;
  }

  /** The last column is how far the wrong clock advances each night. */
  @ParameterizedTest
  @CsvSource({
    "3650, 1, 24",
    "3650, 25, 24",
    "3650, 4, 9000",
    "45, 3, 24",
    "9, 1, 24",
    "3, 2, 24",
    "2, 5, 24",
    "-20000, 1, 24",
    "-20000, 25, 24",
    "-20000, 20, 0",
    "-45, 3, 24",
    "-3, 1, 24",
    "-3, 4, 24",
  })
  void wrongClockDoesNotExpireVersionsEarly(int offsetDays, int wrongNights, int hoursPerNight) {
    Retention policy = new Retention(0, 7, 4, 3);
    List<Instant> correctTimes = IntStream.range(0, 260).mapToObj(RetentionTest::night).toList();
    List<List<Integer>> expected = simulateBackups(policy, correctTimes);
    // A small, persistent clock error shifts week and month boundaries by as many days.
    int shift = Math.abs(offsetDays) < wrongNights ? Math.abs(offsetDays) : 0;
    for (int first : List.of(wrongNights + 3, 100, 108, 119)) {
      List<Instant> times = new ArrayList<>(correctTimes);
      for (int i = 0; i < wrongNights; i++) {
        times.set(
            first + i,
            night(first + offsetDays)
                .plus(Duration.ofHours((long) i * hoursPerNight))
                .minusSeconds(i + 1));
      }
      List<List<Integer>> actual = simulateBackups(policy, times);
      for (int night = 0; night < times.size(); night++) {
        List<Integer> kept = actual.get(night);
        assertThat(expected.get(night))
            .as("night %d, wrong from %d", night, first)
            .allMatch(due -> kept.stream().anyMatch(each -> Math.abs(each - due) <= shift));
      }
      assertThat(actual.getLast()).as("the extra versions expire").isEqualTo(expected.getLast());
    }
  }

  @Test
  void retentionResumesAfterALongTimeWithAWrongClock() {
    List<Instant> times =
        IntStream.range(0, 240).mapToObj(i -> night(i < 200 ? i + 3650 : i)).toList();
    assertThat(simulateBackups(new Retention(0, 3, 0, 0), times).getLast())
        .containsExactly(237, 238, 239);
  }

  @Test
  void doesNotMistakeInfrequentBackupsForAWrongClock() {
    List<Instant> times = IntStream.range(0, 8).mapToObj(i -> night(14 + 31 * i)).toList();
    assertThat(simulateBackups(new Retention(0, 0, 0, 3), times).getLast())
        .containsExactly(5, 6, 7);
  }

  @ParameterizedTest
  @CsvSource({
    "iiii, 1A 2A 1A 2A, 0 1",
    "iiii, 1AB 1AB 1Ab 2AB, 0",
    "diii, 1A 2A 2A 2A, 1 2",
    "diii, 1A 1A 2A 2A, 0 2",
  })
  void aBackupNeverDisplacesThatOfAnotherVm(String states, String backups, String expired)
      throws IOException {
    List<Entry> history =
        history(IntStream.range(0, 4).mapToObj(RetentionTest::night).toList(), states);
    String[] each = backups.split(" ", -1);
    ListedDisks disks = new ListedDisks(Map.of(0, each[0], 1, each[1], 2, each[2], 3, each[3]));
    for (String rule : Retention.RULES) {
      assertThat(new RetentionPlan(history, only(rule, 1), LATER).considering(disks).expired())
          .as(rule)
          .map(String::valueOf)
          .containsExactly(expired.split(" "));
    }
  }
}
