package io.intarsia.server.page;

import io.intarsia.library.history.ImageSummary;
import io.intarsia.server.search.Answer;
import io.intarsia.server.search.Kind;
import io.intarsia.server.search.Search;
import io.intarsia.server.search.SearchText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Searches all images: the top hits of each kind, or all hits of one kind. */
final class SearchPage {
  private static final int BEST = 5;
  private static final int PAGE_SIZE = 100;
  private static final int MAX_HITS = 10_000;

  /** Leaves time to send the page within half a second. */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(333);

  private SearchPage() {}

  static void show(Visit visit) throws IOException {
    SearchText text = new SearchText(visit.value("q"));
    Kind only = only(visit);
    String row = only == null ? "" : Objects.requireNonNullElse(visit.query("of"), "");
    Map<String, Object> values = new HashMap<>();
    values.put("text", text);
    values.put("only", only);
    values.put("row", row);
    values.put(
        "found",
        text.typed().isEmpty() || text.isTooLong() ? List.of() : find(visit, text, only, row));
    visit.show(title(text), "search.jte", values);
  }

  private static String title(SearchText text) {
    String sha256 = text.sha256();
    if (sha256 != null) {
      return "Search for SHA-256 " + sha256.substring(0, 12) + "…";
    }
    return text.typed().isEmpty() || text.isTooLong() ? "Search" : "Search for " + text.typed();
  }

  /** URLs for later pages of images may omit the kind. */
  private static @Nullable Kind only(Visit visit) throws IOException {
    Kind named = Kind.of(visit.value("in"));
    return named == null && visit.query("from") != null ? Kind.IMAGES : named;
  }

  private static List<SearchFound> find(
      Visit visit, SearchText text, @Nullable Kind only, String row) throws IOException {
    long endNanos = System.nanoTime() + WAIT_NANOS;
    List<ImageSummary> images = visit.library().list();
    Search search = new Search(visit.library(), images, text, row, only == null ? BEST : MAX_HITS);
    List<Kind> kinds = only == null ? text.kinds() : List.of(only);
    List<Kind> slow = kinds.stream().filter(kind -> kind != Kind.IMAGES).toList();
    // the key includes the readable images, so no cached result outlives a permission
    Object key = List.of(text, kinds, row, search.most(), ids(images));
    List<Callable<Answer>> pieces =
        slow.stream().<Callable<Answer>>map(kind -> () -> search.find(kind)).toList();
    Answer named = kinds.contains(Kind.IMAGES) ? search.find(Kind.IMAGES) : null;
    List<Optional<Answer>> answers =
        slow.isEmpty()
            ? List.of()
            : BackgroundTasks.awaitEach(visit, Answer.class, key, pieces, endNanos);
    List<SearchFound> found = new ArrayList<>();
    for (Kind kind : kinds) {
      Answer answer = kind == Kind.IMAGES ? named : answers.get(slow.indexOf(kind)).orElse(null);
      List<? extends Answer.Hit> hits = answer == null ? List.of() : answer.best();
      found.add(new SearchFound(text, kind, answer, Part.of(visit, hits, PAGE_SIZE)));
    }
    return found;
  }

  private static List<Long> ids(List<ImageSummary> images) {
    return images.stream().map(ImageSummary::id).toList();
  }
}
