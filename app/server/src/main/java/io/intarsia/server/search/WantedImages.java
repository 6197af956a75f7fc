package io.intarsia.server.search;

import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.search.Glob;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** An image query: each word must occur in the name, a label or the description. */
final class WantedImages {
  private final SearchText text;
  private final List<String> words;
  private final Glob pattern;

  WantedImages(SearchText text) {
    this.text = text;
    String typed = Objects.requireNonNullElse(text.sha256(), text.typed());
    this.words = SearchText.words(typed.replaceFirst("^([\\w.-]+)@(\\d+|latest)$", "$1"));
    this.pattern = new Glob(NameBytes.encode(typed), true);
  }

  Answer find(List<ImageSummary> images, int most) {
    return Answer.of(
        images.stream()
            .filter(this::isMeant)
            .sorted(Comparator.comparingInt(this::rank))
            .map(Answer.ImageHit::new)
            .toList(),
        most);
  }

  private boolean isMeant(ImageSummary image) {
    StringBuilder all = new StringBuilder(image.name());
    image
        .details()
        .labels()
        .forEach((key, value) -> all.append('\n').append(key).append('=').append(value));
    all.append('\n').append(Objects.requireNonNullElse(image.details().description(), ""));
    return words.stream().allMatch(SearchText.small(all.toString())::contains)
        || (text.isPattern() && pattern.matches(NameBytes.encode(image.name())));
  }

  private int rank(ImageSummary image) {
    String name = SearchText.small(image.name());
    return words.stream().mapToInt(word -> SearchText.rank(name, word)).sum();
  }
}
