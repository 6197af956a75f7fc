package io.intarsia.packages.advisory;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Matches advisories against packages. Packages are registered first, so that only the matches are
 * kept in memory. Those that are registered later need {@link AdvisoryFiles#catchUp}.
 */
public final class Findings {
  private static final Ecosystem GO = Ecosystem.registry("Go");

  private final Map<String, Set<Subject>> subjects = new HashMap<>();
  private final MavenNames maven = new MavenNames();
  private final Coverage coverage = new Coverage();
  private final Matching matching = new Matching(coverage);

  /** The Go modules without a version that no advisory has named so far. */
  private final Set<String> unaffectedModules = new HashSet<>();

  /** The registered packages whose result depends on more than their {@link Subject}. */
  private final Set<InstalledPackage> libraries = new HashSet<>();

  final NameIndex index = new NameIndex();

  /** Registers a version's packages. */
  public void ask(InstalledSoftware software) {
    matching.forgetAnswers();
    for (InstalledPackage each : software.packages()) {
      for (Subject subject : Subject.of(software.systemOf(each), each)) {
        if (register(subject)) {
          index.addPending(subject.ecosystem().family(), subject.name());
        }
      }
      if (each.manager().equals("java") && libraries.add(each)) {
        maven.ask(each);
        index.addPending("Maven", each.name());
      } else if (each.manager().equals("go") && Subject.lacksVersion(each) && libraries.add(each)) {
        unaffectedModules.add(each.name());
        index.addPending(GO.family(), each.name());
      }
    }
  }

  /** OSV's names for the feeds of a version's distributions. */
  public Set<String> distributionFeeds(InstalledSoftware software) {
    return feedsOf(software, DistributionPackages::isSystemPackage);
  }

  /**
   * OSV's names for the feeds of the libraries that no distribution patches. The {@link
   * #distributionFeeds} must have been read.
   */
  public Set<String> languageFeeds(InstalledSoftware software) {
    DistributionPackages distributed = distributed(software);
    return feedsOf(
        software,
        each ->
            !DistributionPackages.isSystemPackage(each)
                && !distributed.isPatchedByDistribution(each));
  }

  private static Set<String> feedsOf(
      InstalledSoftware software, Predicate<InstalledPackage> isSelected) {
    Set<String> feeds = new TreeSet<>();
    for (InstalledPackage each : software.packages().stream().filter(isSelected).toList()) {
      Subject.of(software.systemOf(each), each).stream()
          .map(Subject::ecosystem)
          .filter(Ecosystem::isExportedByOsv)
          .forEach(ecosystem -> feeds.add(ecosystem.family()));
      if (each.manager().equals("go")) {
        feeds.add(GO.family()); // even without a version
      }
    }
    return feeds;
  }

  private DistributionPackages distributed(InstalledSoftware software) {
    return new DistributionPackages(
        software, name -> isCovered(name.ecosystem()), matching::isTracked);
  }

  /** Returns whether it is new. */
  private boolean register(Subject subject) {
    return subjects
        .computeIfAbsent(
            key(subject.ecosystem().family(), subject.name()), _ -> new LinkedHashSet<>())
        .add(subject);
  }

  private static List<Subject> subjects(
      InstalledSoftware software, DistributionPackages distributed, InstalledPackage each) {
    return distributed.isPatchedByDistribution(each)
        ? List.of()
        : Subject.of(software.systemOf(each), each);
  }

  static String key(String family, String name) {
    return family + " " + (family.equals("PyPI") ? Subject.pythonName(name) : name);
  }

  /** The packages of a name, in all versions that were asked about. */
  List<Subject> subjects(String family, String name) {
    index.mention(family, name);
    if (name.equals(Affected.ANY)) {
      return subjects.values().stream()
          .flatMap(Set::stream)
          .filter(each -> each.ecosystem().family().equals(family))
          .toList();
    }
    return List.copyOf(subjects.getOrDefault(key(family, name), Set.of()));
  }

  void cover(FeedCensus census) {
    coverage.add(census);
  }

  boolean isCovered(Ecosystem ecosystem) {
    return coverage.covers(ecosystem);
  }

  /** Compares the registered packages with the entries of a record. */
  void add(Advisory advisory, List<Affected> entries) {
    for (Affected entry : entries) {
      if (entry.ecosystem.equals(GO.family())) {
        unaffectedModules.remove(entry.name);
        if (entry.isWildcard()) {
          unaffectedModules.clear();
        }
      }
      maven.learn(entry).forEach(this::register);
      matching.add(
          advisory, entry, entries, subjects(Ecosystem.family(entry.ecosystem), entry.name));
    }
  }

  void add(Subject subject, Advisory advisory) {
    matching.of(subject).add(Channel.STANDARD, advisory);
  }

  void track(Subject subject) {
    matching.track(subject);
  }

  /** The feeds that were read, by name. */
  public List<Feed> feeds() {
    return coverage.feeds();
  }

  /** Describes the feeds that a version depends on, and that are too old to rely on, by name. */
  public Map<String, String> staleFeeds(InstalledSoftware software, LocalDate today) {
    DistributionPackages distributed = distributed(software);
    Set<String> families = new HashSet<>();
    for (InstalledPackage each : software.packages()) {
      subjects(software, distributed, maven.resolve(each))
          .forEach(subject -> families.add(subject.ecosystem().family()));
    }
    families.addAll(languageFeeds(software));
    return coverage.staleFeeds(families, today);
  }

  /** The feeds that OSV publishes for a version's packages, but that were not read. */
  public Set<String> missingFeeds(InstalledSoftware software) {
    Set<String> missing = new TreeSet<>(distributionFeeds(software));
    missing.addAll(languageFeeds(software));
    missing.removeIf(coverage::hasFeed);
    return missing;
  }

  /** Warnings about partial feeds that the registered packages depend on. */
  public List<String> warnings() {
    Set<String> families = new HashSet<>();
    subjects.values().forEach(all -> all.forEach(each -> families.add(each.ecosystem().family())));
    return coverage.warnings(families);
  }

  /**
   * What a scan has found in one version.
   *
   * @param gaps why the scan is incomplete
   * @param withoutFeed those of the gaps that concern a distribution for which no feed exists
   * @param unchecked the packages that the gaps count
   * @param notes software that no feed can cover, which does not make the scan incomplete
   * @param ended further gaps: the releases that no longer get advisories
   * @param names what the user calls a gap in order to accept it, by its text; some have none
   */
  public record Result(
      Map<InstalledPackage, List<Advisory>> vulnerable,
      List<String> gaps,
      List<String> withoutFeed,
      List<Unchecked> unchecked,
      List<String> notes,
      List<String> ended,
      Map<String, String> names) {}

  /** The result for a registered version, once the advisories have been read. */
  public Result of(InstalledSoftware software) {
    return of(software, _ -> false);
  }

  /**
   * @param isAccepted the paths of libraries that may lack a name or version in a complete scan
   */
  public Result of(InstalledSoftware software, Predicate<String> isAccepted) {
    DistributionPackages distributed = distributed(software);
    Gaps gaps = new Gaps(software, isAccepted);
    Map<Ecosystem, Channel> channels = matching.channels(software);
    Map<InstalledPackage, List<Advisory>> vulnerable = new LinkedHashMap<>();
    for (InstalledPackage installed : software.packages()) {
      InstalledPackage each = maven.resolve(installed);
      List<Subject> names = subjects(software, distributed, each);
      List<Advisory> advisories = matching.advisories(names, channels);
      if (!advisories.isEmpty()) {
        vulnerable.put(each, advisories);
      }
      boolean needsNoVersion =
          each.manager().equals("go") && unaffectedModules.contains(each.name()) && isCovered(GO);
      if (!needsNoVersion
          && !distributed.isCovered(each)
          && names.stream().noneMatch(name -> isCovered(name.ecosystem()))) {
        gaps.add(each, names);
      }
    }
    List<String> ended = new ArrayList<>();
    Map<String, String> gapNames = gaps.names();
    Set<OperatingSystem> systems = new LinkedHashSet<>();
    for (InstalledPackage each : software.packages()) {
      OperatingSystem system = software.systemOf(each);
      Ecosystem release = system != null && systems.add(system) ? Ecosystem.of(system) : null;
      Channel used = release == null ? null : channels.get(release);
      if (system != null && release != null && used != null) {
        coverage
            .endOfLife(release, used)
            .filter(text -> gapNames.putIfAbsent(text, system.releaseName()) == null)
            .ifPresent(ended::add);
      }
    }
    return new Result(
        vulnerable,
        gaps.texts(),
        gaps.withoutFeed(),
        gaps.unchecked(),
        gaps.notes(),
        ended,
        gapNames);
  }
}
