package io.intarsia.server.search;

import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.PackageCondition;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.packages.InstalledPackage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A package query on default versions, or on all: by name or source, and by version. */
final class PackageFilter {
  private static final Pattern NAME_AND_VERSION =
      Pattern.compile("([^\\s<>=]+)(?:\\s+|@)(v?\\d[^\\s<>=]*)");

  private final PackageCondition condition;
  private final List<String> words;
  private final VersionConstraint version;
  private final boolean allVersions;

  /** One version of a package, and the images that have it. */
  private static final class Row {
    private final InstalledPackage each;
    private final int rank;
    private final List<ImageReference> images = new ArrayList<>();

    Row(InstalledPackage each, int rank) {
      this.each = each;
      this.rank = rank;
    }

    /** An image may have a package for two architectures, or in two locations. */
    void add(ImageReference image) {
      if (images.isEmpty() || !images.getLast().equals(image)) {
        images.add(image);
      }
    }
  }

  /**
   * With a version constraint the name must match exactly; otherwise a substring is enough.
   *
   * @throws LibraryException if a constraint lacks its name or version
   */
  PackageFilter(SearchText text) throws LibraryException {
    Matcher both = NAME_AND_VERSION.matcher(text.typed());
    PackageCondition parsed =
        PackageCondition.parse(
            both.matches() ? both.group(1) + "=" + both.group(2) : normalize(text.typed()));
    boolean isPattern = SearchText.isPattern(parsed.name());
    boolean isSubstring = !isPattern && (both.matches() || parsed.bounds().isEmpty());
    this.words = isPattern ? List.of() : SearchText.words(parsed.name());
    String name = isSubstring ? "*" + SearchText.literal(words.getFirst()) + "*" : parsed.name();
    this.condition = new PackageCondition(parsed.manager(), caseInsensitive(name), List.of());
    this.allVersions = text.allVersions();
    this.version = new VersionConstraint(parsed.bounds());
  }

  /** Turns {@code a >= 3 << 4} into {@code a>=3,<4}. */
  private static String normalize(String typed) {
    return typed
        .replaceAll("([<>])\\1", "$1")
        .replaceAll("\\s*([<>=,])\\s*", "$1")
        .replaceAll("(?<=[<>=])([^<>=!,\\s]++)\\s*(?=[<>=!])", "$1,");
  }

  private static String caseInsensitive(String glob) {
    return glob.contains("[") || glob.contains("\\")
        ? glob
        : Pattern.compile("[a-zA-Z]")
            .matcher(glob)
            .replaceAll(letter -> {
              char lower = Character.toLowerCase(letter.group().charAt(0));
              return "[" + lower + Character.toUpperCase(lower) + "]";
            });
  }

  static String key(InstalledPackage each) {
    return each.manager() + ":" + each.name() + "=" + each.version();
  }

  /** Returns one hit for each package version. */
  SearchResult find(Library library, int limit) throws IOException {
    return SearchResult.of(
        rows(library).values().stream()
            .sorted(
                Comparator.<Row>comparingInt(row -> row.rank)
                    .thenComparingInt(row -> -row.images.size())
                    .thenComparing(row -> row.each.name())
                    .thenComparing(row -> key(row.each)))
            .map(row ->
                new SearchResult.PackageHit(row.each, row.images.getFirst(), row.images.size()))
            .toList(),
        limit);
  }

  /** Returns one hit for each image that has the package with this key. */
  SearchResult findEach(Library library, String key, int limit) throws IOException {
    Row row = rows(library).get(key);
    return SearchResult.of(
        row == null
            ? List.of()
            : row.images.stream()
                .map(image -> new SearchResult.PackageHit(row.each, image, 1))
                .toList(),
        limit);
  }

  private Map<String, Row> rows(Library library) throws IOException {
    Map<String, Row> rows = new HashMap<>();
    // the index returns the same object for a package, however many images have it
    IdentityHashMap<InstalledPackage, Optional<Row>> seen = new IdentityHashMap<>();
    library.searchPackages(
        new PackageQuery(List.of(condition), null, allVersions),
        (image, each) ->
            seen.computeIfAbsent(each, _ -> row(rows, each)).ifPresent(row -> row.add(image)));
    return rows;
  }

  private Optional<Row> row(Map<String, Row> rows, InstalledPackage each) {
    String name = SearchText.lowerCase(each.name());
    int rank = words.stream().mapToInt(word -> SearchText.rank(name, word)).sum();
    String sourceVersion = Objects.requireNonNullElse(each.sourceVersion(), each.version());
    boolean isMatch =
        matches(each.manager(), each.name(), each.version())
            || (each.source() != null && matches(each.manager(), each.source(), sourceVersion));
    return isMatch
        ? Optional.of(rows.computeIfAbsent(key(each), _ -> new Row(each, rank)))
        : Optional.empty();
  }

  private boolean matches(String manager, String name, String installed) {
    return condition.matches(InstalledPackage.of(manager, name, installed))
        && words.stream().allMatch(SearchText.lowerCase(name)::contains)
        && version.matches(manager, installed);
  }
}
