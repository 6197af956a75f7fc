package io.intarsia.library.coverage;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.view.UnreadPlace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the unexamined parts of a search or comparison, and which of them can change it. */
public record Relevance(Coverage coverage) {
  /** What a search depends on. */
  public static Question question(SearchQuery query) {
    return query.text() == null && query.sha256() == null ? Question.TREE : Question.CONTENTS;
  }

  /**
   * @param unindexed the versions that the full-text index does not cover
   */
  public List<Unexamined> ofSearch(SearchQuery query, List<ImageReference> unindexed)
      throws IOException {
    List<Unexamined> parts = new ArrayList<>();
    Map<ImageReference, List<String>> atPath = new HashMap<>();
    byte[] pattern = absolutePattern(query);
    for (Unexamined part : coverage.ofImages(query.image(), query.allVersions())) {
      if (pattern != null && !atPath.containsKey(part.version())) {
        atPath.put(
            part.version(),
            coverage.ofPath(new PathReference(part.version(), null, pattern)).stream()
                .filter(each -> each.affects(Question.CONTENTS))
                .map(Unexamined::message)
                .toList());
      }
      List<String> relevant = atPath.get(part.version());
      boolean isRelevant =
          relevant == null ? !isAboutRoot(part) : relevant.contains(part.message());
      parts.add(isRelevant ? part : part.irrelevant());
    }
    unindexed.forEach(version -> parts.add(Unexamined.ofText(version)));
    return parts;
  }

  /** The query's pattern, if it can be resolved like a path. */
  private static byte @Nullable [] absolutePattern(SearchQuery query) {
    byte[] glob = query.glob();
    String text = glob == null ? "" : new String(glob, StandardCharsets.ISO_8859_1);
    return text.startsWith("/") && !text.contains("\\") && !query.ignoreCase() ? glob : null;
  }

  /** Whole versions are compared place by place, wherever their guests mount them. */
  public List<Unexamined> ofComparison(ImageReference a, ImageReference b) throws IOException {
    List<Unexamined> parts = both(coverage.ofVersion(a), coverage.ofVersion(b));
    return withoutEqualPlaces(parts, a, b).stream()
        .map(part -> part.isMount() || isAboutRoot(part) ? part.irrelevant() : part)
        .toList();
  }

  public List<Unexamined> ofComparison(PathReference a, PathReference b) throws IOException {
    List<Unexamined> parts = both(coverage.ofPath(a), coverage.ofPath(b));
    boolean isSamePath =
        Arrays.equals(a.path(), b.path()) && Objects.equals(a.partition(), b.partition());
    return isSamePath ? withoutEqualPlaces(parts, a.image(), b.image()) : parts;
  }

  /** Which system boots does not matter to an answer that covers the files of all of them. */
  private static boolean isAboutRoot(Unexamined part) {
    return part.kind() == UnreadPlace.Kind.UNCERTAIN_SYSTEM;
  }

  private static List<Unexamined> both(List<Unexamined> a, List<Unexamined> b) {
    return Stream.concat(a.stream(), b.stream()).distinct().toList();
  }

  /** A place with the same bytes in both versions hides no difference, nor does its mount. */
  private List<Unexamined> withoutEqualPlaces(
      List<Unexamined> parts, ImageReference a, ImageReference b) throws IOException {
    // A server that sends no reach cannot compare the places either.
    List<Unexamined> unread =
        parts.stream().filter(part -> part.isUnread() && part.reach() != null).toList();
    if (unread.isEmpty()) {
      return parts;
    }
    List<String> same = coverage.sameUnread(a, b);
    boolean areAllSame = unread.stream().allMatch(part -> same.contains(part.partition()));
    return parts.stream()
        .map(part ->
            (part.isMount() ? areAllSame : same.contains(part.partition()))
                ? part.irrelevant()
                : part)
        .toList();
  }
}
