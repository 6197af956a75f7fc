package io.intarsia.server.search;

import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.search.Glob;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** An image query: each word must occur in the name, a label or the description. */
final class ImageQuery {
  private final SearchText text;
  private final List<String> words;
  private final Glob pattern;

  ImageQuery(SearchText text) {
    this.text = text;
    String typed = Objects.requireNonNullElse(text.sha256(), text.typed());
    this.words = SearchText.words(typed.replaceFirst("^([\\w.-]+)@(\\d+|latest)$", "$1"));
    this.pattern = new Glob(NameBytes.encode(typed), true);
  }

  SearchResult find(List<ImageSummary> images, int limit) {
    return SearchResult.of(
        images.stream()
            .filter(this::matches)
            .sorted(Comparator.comparingInt(this::rank))
            .map(SearchResult.ImageHit::new)
            .toList(),
        limit);
  }

  boolean matches(ImageSummary image) {
    StringBuilder all = new StringBuilder(image.name());
    image
        .details()
        .labels()
        .forEach((key, value) -> all.append('\n').append(key).append('=').append(value));
    all.append('\n').append(Objects.requireNonNullElse(image.details().description(), ""));
    return words.stream().allMatch(SearchText.lowerCase(all.toString())::contains)
        || (text.isPattern() && pattern.matches(NameBytes.encode(image.name())));
  }

  private int rank(ImageSummary image) {
    String name = SearchText.lowerCase(image.name());
    return words.stream().mapToInt(word -> SearchText.rank(name, word)).sum();
  }
}
