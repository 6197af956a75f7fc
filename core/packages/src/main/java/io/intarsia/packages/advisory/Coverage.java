package io.intarsia.packages.advisory;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Which ecosystems the feeds cover, and whether they still get advisories. */
final class Coverage {
  private static final int STALE_DAYS = 30;
  private static final int RECENT_DAYS = 90;
  private static final int FEW_RECORDS = 100;

  /** A release has ended if another gets this many times as many advisories; a few always trail. */
  private static final int ENDED_RATIO = 10;

  private final Map<String, Feed> feeds = new TreeMap<>();
  private final Set<String> archivedFamilies = new HashSet<>();

  /** The number of records by ecosystem and day of publication. */
  private final Map<String, NavigableMap<LocalDate, Integer>> publications = new HashMap<>();

  private final Map<Ecosystem, Map<String, Channel>> channels = new HashMap<>();
  private final Map<Ecosystem, Boolean> covered = new HashMap<>();

  void add(FeedCensus census) {
    Map<String, Feed> added = census.feeds();
    if (census.isArchive()) {
      archivedFamilies.addAll(added.keySet());
    }
    added.forEach((family, feed) -> feeds.merge(family, feed, Feed::plus));
    census
        .publications()
        .forEach((name, days) -> {
          if (added.containsKey(Ecosystem.family(name))) {
            Map<LocalDate, Integer> all = publications.computeIfAbsent(name, _ -> new TreeMap<>());
            days.forEach((day, count) -> all.merge(day, count, Integer::sum));
          }
        });
    covered.clear();
  }

  /** The cached result of {@link Ecosystem#channel}. */
  Channel channel(Ecosystem ecosystem, String name) {
    return channels
        .computeIfAbsent(ecosystem, _ -> new HashMap<>())
        .computeIfAbsent(name, ecosystem::channel);
  }

  List<Feed> feeds() {
    return List.copyOf(feeds.values());
  }

  boolean covers(Ecosystem ecosystem) {
    return covered.computeIfAbsent(
        ecosystem,
        _ ->
            publications.keySet().stream()
                .anyMatch(name -> channel(ecosystem, name) != Channel.NONE));
  }

  boolean hasFeed(String family) {
    return feeds.containsKey(family);
  }

  /** Describes the stale feeds of these families. */
  Map<String, String> staleFeeds(Set<String> families, LocalDate today) {
    Map<String, String> stale = new TreeMap<>();
    for (Feed feed : feeds.values()) {
      LocalDate newest = feed.newest();
      if (families.contains(feed.name())
          && newest != null
          && newest.plusDays(STALE_DAYS).isBefore(today)) {
        stale.put(
            feed.name(),
            "the %s feed is stale: its newest record is from %s; download it again"
                .formatted(feed.name(), newest));
      }
    }
    return stale;
  }

  /** Warns of the partial feeds of these families. */
  List<String> warnings(Set<String> families) {
    List<String> warnings = new ArrayList<>();
    for (Feed feed : feeds.values()) {
      if (families.contains(feed.name()) && isPartial(feed)) {
        warnings.add(
            "the "
                + feed.name()
                + " feed has only "
                + feed.records()
                + (feed.records() == 1 ? " record" : " records")
                + ", so vulnerabilities may be missing; download the whole feed");
      }
    }
    return warnings;
  }

  /** A few records beside downloaded feeds are probably in-house advisories. */
  private boolean isPartial(Feed feed) {
    boolean isBesideArchives =
        !archivedFamilies.isEmpty() && !archivedFamilies.contains(feed.name());
    return feed.records() < FEW_RECORDS
        && (isBesideArchives
            || feeds.values().stream().anyMatch(other -> other.records() >= FEW_RECORDS));
  }

  /** Says so if the feed has moved on from a release whose updates come from this channel. */
  Optional<String> endOfLife(Ecosystem ecosystem, Channel used) {
    Map<String, NavigableMap<LocalDate, Integer>> family = new HashMap<>(publications);
    family.keySet().removeIf(name -> !Ecosystem.family(name).equals(ecosystem.family()));
    Optional<LocalDate> newest =
        family.values().stream()
            .filter(days -> !days.isEmpty())
            .map(NavigableMap::lastKey)
            .max(Comparator.naturalOrder());
    if (newest.isEmpty() || !covers(ecosystem)) {
      return Optional.empty();
    }
    LocalDate since = newest.get().minusDays(RECENT_DAYS);
    long busiest = 0;
    long standard = 0;
    long paid = 0;
    boolean isEstablished = false;
    for (Map.Entry<String, NavigableMap<LocalDate, Integer>> each : family.entrySet()) {
      long recent =
          each.getValue().tailMap(since).values().stream().mapToLong(Integer::longValue).sum();
      busiest = Math.max(busiest, recent);
      Channel channel = channel(ecosystem, each.getKey());
      isEstablished |= channel != Channel.NONE && each.getValue().lowerKey(since) != null;
      standard += channel == Channel.STANDARD ? recent : 0;
      paid += channel.isPaid() ? recent : 0;
    }
    if (!isEstablished || (standard + (used.isPaid() ? paid : 0)) * ENDED_RATIO >= busiest) {
      return Optional.empty();
    }
    String release = ecosystem.family() + " " + ecosystem.release();
    if (!used.isPaid() && paid > standard) {
      return Optional.of(
          release
              + " appears to be past its standard support: new fixes need "
              + ecosystem.subscription());
    }
    return Optional.of(
        release
            + " appears to be past its end of life: it has had "
            + (standard + paid == 0 ? "no" : "few")
            + " advisories since "
            + since
            + ", so newer vulnerabilities may be missing");
  }
}
