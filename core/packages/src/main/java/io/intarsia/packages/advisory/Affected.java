package io.intarsia.packages.advisory;

import io.intarsia.packages.VersionOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The affected versions of a package, as in the OSV schema. */
final class Affected {
  /** As a name, every package; in a limit, infinity. */
  static final String ANY = "*";

  private static final String FIRST = "0";
  private static final String MODULE = ".module";

  String ecosystem = "";
  String name = "";
  String purl = "";

  /** The publisher's ratings, the most specific first. */
  final List<String> words = new ArrayList<>();

  /** CVSS vectors. */
  final List<String> vectors = new ArrayList<>();

  /** Those of a notice's CVEs that concern this release; empty if the record does not say. */
  final Set<String> cves = new HashSet<>();

  final Set<String> versions = new HashSet<>();
  final List<List<Event>> ranges = new ArrayList<>();

  /** A boundary of an affected range. */
  record Event(Kind kind, String version) {
    private boolean isInfinite() {
      return kind == Kind.LIMIT && version.contains(ANY);
    }

    /** Whether a version is on the unaffected side. */
    boolean excludes(Comparator<String> order, String installed) {
      return switch (kind) {
        case INTRODUCED -> compare(order, installed, version) < 0;
        case FIXED, LIMIT -> !isInfinite() && compare(order, installed, version) >= 0;
        case LAST_AFFECTED ->
            compare(order, installed, version) > 0 && !isSame(order, installed, version);
      };
    }
  }

  enum Kind {
    INTRODUCED,
    FIXED,
    LAST_AFFECTED,
    LIMIT
  }

  boolean isWildcard() {
    return name.equals(ANY);
  }

  /** The events whose version has no digit, apart from infinite limits. */
  List<Event> nonNumericEvents() {
    List<Event> found = new ArrayList<>();
    for (List<Event> range : ranges) {
      for (Event event : range) {
        if (!hasDigit(event.version) && !event.isInfinite()) {
          found.add(event);
        }
      }
    }
    return found;
  }

  static boolean hasDigit(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isDigit(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  List<String> fixes() {
    return ranges.stream()
        .flatMap(Collection::stream)
        .filter(event -> event.kind == Kind.FIXED)
        .map(Event::version)
        .toList();
  }

  boolean has(Comparator<String> order, String version) {
    return versions.contains(version)
        || ranges.stream().anyMatch(range -> isIn(range, order, version))
        // A distribution's lists are long, and spelled as in its package databases.
        || (!Ecosystem.isDistribution(ecosystem)
            && versions.stream().anyMatch(listed -> isSame(order, version, listed)));
  }

  /**
   * Whether an installed version is the named one in any spelling, such as {@code v1.0.0} for
   * {@code 1.0.0}, or a local Python build of it, such as {@code 2.6.0+cpu}.
   */
  private static boolean isSame(Comparator<String> order, String installed, String named) {
    boolean ignoresBuild = order.equals(VersionOrder.PYTHON) && !named.contains("+");
    return order.compare(ignoresBuild ? installed.split("\\+", 2)[0] : installed, named) == 0;
  }

  /**
   * Whether the advisory is for another stream of a RHEL module. Streams are patched separately,
   * their releases contain {@code .module}, and only the summary names the stream, as in {@code
   * perl:5.32 security update}.
   */
  boolean isOfOtherModule(Subject subject, @Nullable String summary) {
    List<String> fixes = fixes();
    boolean isOfModule = subject.version().contains(MODULE);
    if (!fixes.isEmpty() && fixes.stream().noneMatch(fix -> fix.contains(MODULE) == isOfModule)) {
      return true;
    }
    String stream = subject.stream();
    if (stream == null || summary == null) {
      return false;
    }
    List<String> title = List.of(summary.split("[ ,]+", -1));
    String module = stream.substring(0, stream.indexOf(':') + 1);
    return !title.contains(stream) && title.stream().anyMatch(word -> word.startsWith(module));
  }

  /** The schema's own rule: below any one limit, the last event up to the version decides. */
  private static boolean isIn(List<Event> range, Comparator<String> order, String version) {
    List<Event> limits = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    range.forEach(event -> (event.kind == Kind.LIMIT ? limits : events).add(event));
    if (range.isEmpty()
        || (!limits.isEmpty()
            && limits.stream().allMatch(limit -> limit.excludes(order, version)))) {
      return false;
    }
    events.sort((a, b) -> compare(order, a.version, b.version));
    // A range that lacks its start begins with the first version.
    boolean isIn = events.stream().noneMatch(event -> event.kind == Kind.INTRODUCED);
    for (Event event : events) {
      boolean isInside = !event.excludes(order, version);
      isIn = event.kind == Kind.INTRODUCED ? isIn || isInside : isIn && isInside;
    }
    return isIn;
  }

  /** The schema's 0 is below all versions, also below {@code 0~rc1}. */
  private static int compare(Comparator<String> order, String a, String b) {
    return a.equals(FIRST) || b.equals(FIRST)
        ? Boolean.compare(!a.equals(FIRST), !b.equals(FIRST))
        : order.compare(a, b);
  }

  /** The oldest version after this one that is fixed, or null. */
  @Nullable String fixed(Comparator<String> order, String version) {
    return fixes().stream()
        .filter(fix -> compare(order, fix, version) > 0)
        .min((a, b) -> compare(order, a, b))
        .orElse(null);
  }
}
