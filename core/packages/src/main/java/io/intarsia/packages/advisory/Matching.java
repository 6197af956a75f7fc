package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Decides which advisories apply to a version of a package. Images share the results. */
final class Matching {
  private final Coverage coverage;
  private final Ratings ratings = new Ratings();
  private final Map<Subject, Matches> found = new HashMap<>();
  private final Set<Subject> tracked = new HashSet<>();
  private final Map<Question, List<Advisory>> answers = new HashMap<>();

  private record Question(List<Subject> names, Channel used) {}

  Matching(Coverage coverage) {
    this.coverage = coverage;
  }

  /** Compares the packages of one name with an entry, which is among {@code all} of its record. */
  void add(Advisory record, Affected entry, List<Affected> all, List<Subject> installed) {
    if (installed.isEmpty()) {
      return;
    }
    Rating rating = ratings.of(entry.words, entry.vectors);
    Advisory advisory =
        record.withRating(record.rating().isMalware() ? rating.asMalware() : rating);
    if (!entry.cves.isEmpty()) {
      advisory = advisory.withOnlyCves(entry.cves);
    }
    ratings.learn(Ecosystem.family(entry.ecosystem), advisory);
    for (Subject each : installed) {
      Channel channel = channel(each, entry);
      if (channel == Channel.NONE
          || (each.isRpm() && isForOtherBuild(each, channel, entry, record))) {
        continue;
      }
      if (!entry.isWildcard()) {
        track(each);
      }
      if (entry.has(each.order(), each.version())) {
        if (!isOverruled(each, channel, entry, all)) {
          of(each).add(channel, advisory.withFixed(entry.fixed(each.order(), each.version())));
        }
      } else {
        for (String fix : entry.fixes()) {
          if (each.order().compare(fix, each.version()) <= 0) {
            of(each).addFixed(channel, advisory, fix);
          }
        }
      }
    }
  }

  private Channel channel(Subject each, Affected entry) {
    return each.ecosystem().isVariantPackage(entry.ecosystem, entry.name)
        ? Channel.STANDARD
        : coverage.channel(each.ecosystem(), entry.ecosystem);
  }

  private static boolean isForOtherBuild(
      Subject each, Channel channel, Affected entry, Advisory record) {
    String addOn = RedHat.addOn(each.version());
    return (channel == Channel.ADD_ON && each.ecosystem().isRedHat() && addOn.isEmpty())
        || entry.fixes().stream()
            .map(RedHat::addOn)
            .anyMatch(tag -> !tag.isEmpty() && !tag.equals(addOn))
        || entry.isOfOtherModule(each, record.summary());
  }

  /**
   * An entry for a binary package overrules its source's, the base system's an add-on's, and an
   * installed free fix a paid one. An installed fix from an Ubuntu variant overrules all others.
   */
  private boolean isOverruled(Subject each, Channel channel, Affected entry, List<Affected> all) {
    for (Affected other : all) {
      if (other.name.equals(each.binary()) && other.ecosystem.equals(entry.ecosystem)) {
        return true;
      }
      if (other.name.equals(entry.name)) {
        Channel rival = channel(each, other);
        boolean isPreferred =
            (channel.isPaid() && rival == Channel.STANDARD)
                || each.ecosystem().isVariantPackage(other.ecosystem, other.name);
        if ((channel == Channel.ADD_ON && rival.isPaid())
            || (isPreferred && !other.has(each.order(), each.version()))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Records that its release's feed has an entry for a package, in any version. */
  void track(Subject subject) {
    tracked.add(subject);
  }

  boolean isTracked(Subject subject) {
    return tracked.contains(subject);
  }

  Matches of(Subject subject) {
    return found.computeIfAbsent(subject, Matches::new);
  }

  /** The channel from which each distribution gets its updates, as its installed versions show. */
  Map<Ecosystem, Channel> channels(InstalledSoftware software) {
    Map<Ecosystem, Channel> channels = new LinkedHashMap<>();
    for (InstalledPackage each : software.packages()) {
      for (Subject name : Subject.of(software.systemOf(each), each)) {
        if (name.ecosystem().release() != null) {
          channels.merge(name.ecosystem(), of(name).origin(), (a, b) -> a.isPaid() ? a : b);
        }
      }
    }
    return channels;
  }

  /** The advisories for a package with these names, by id, once all have been read. */
  List<Advisory> advisories(List<Subject> names, Map<Ecosystem, Channel> channels) {
    if (names.isEmpty()) {
      return List.of();
    }
    Channel used = channels.getOrDefault(names.getFirst().ecosystem(), Channel.STANDARD);
    return answers.computeIfAbsent(new Question(names, used), this::answer);
  }

  /** Prepares for more advisories. */
  void forgetAnswers() {
    answers.clear();
  }

  private List<Advisory> answer(Question question) {
    Subject first = question.names.getFirst();
    Matches matches = new Matches(first);
    question.names.stream().map(found::get).filter(Objects::nonNull).forEach(matches::addAll);
    Map<String, Advisory> all = new HashMap<>();
    matches.advisories(question.used).forEach(each -> all.merge(each.id(), each, matches::merge));
    // Each erratum is an update of its own, even if it fixes a CVE for the second time.
    Collection<Advisory> distinct =
        first.isRpm() ? all.values() : matches.withoutRepetitions(all.values());
    return distinct.stream()
        .map(each -> ratings.complete(first.ecosystem().family(), each))
        .sorted(Comparator.comparing(Advisory::id))
        .toList();
  }
}
