package io.intarsia.server.page;

import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.server.search.Kind;
import io.intarsia.server.search.Search;
import io.intarsia.server.search.SearchResult;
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
  private static final int TOP_HITS = 5;
  private static final int PAGE_SIZE = 100;
  private static final int MAX_HITS = 10_000;

  /** Leaves time to send the page within half a second. */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(333);

  private SearchPage() {}

  static void show(Visit visit) throws IOException {
    SearchText text = new SearchText(visit.value("q"), visit.value("versions").equals("all"));
    Kind only = only(visit);
    String row = only == null ? "" : Objects.requireNonNullElse(visit.query("of"), "");
    Map<String, Object> values = new HashMap<>();
    values.put("text", text);
    values.put("only", only);
    values.put("row", row);
    boolean isSearch = !text.typed().isEmpty() && !text.isTooLong();
    List<SearchResultView> found = isSearch ? find(visit, text, only, row) : List.of();
    values.put("found", found);
    values.put(
        "unexamined", isSearch && only != Kind.IMAGES ? unexamined(visit, found) : List.of());
    visit.show(title(text), "search.jte", values);
  }

  /** Package databases and other versions count once their search, which may be slow, has ended. */
  private static List<Unexamined> unexamined(Visit visit, List<SearchResultView> found)
      throws IOException {
    Coverage coverage = visit.library().coverage();
    boolean allVersions =
        found.stream().anyMatch(each -> each.hasAllVersions() && each.answer() != null);
    List<Unexamined> parts = new ArrayList<>(coverage.ofImages(null, allVersions));
    if (found.stream().anyMatch(each -> each.kind() == Kind.PACKAGES && each.answer() != null)) {
      parts.addAll(coverage.ofPackages(null, allVersions));
    }
    return parts;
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
    Kind imageResult = Kind.of(visit.value("in"));
    return imageResult == null && visit.query("from") != null ? Kind.IMAGES : imageResult;
  }

  private static List<SearchResultView> find(
      Visit visit, SearchText text, @Nullable Kind only, String row) throws IOException {
    long endNanos = System.nanoTime() + WAIT_NANOS;
    List<ImageSummary> images = visit.library().cached(SearchPage.class, visit.library()::list);
    Search search =
        new Search(visit.library(), images, text, row, only == null ? TOP_HITS : MAX_HITS);
    List<Kind> kinds = only == null ? text.kinds() : List.of(only);
    List<Kind> slow = kinds.stream().filter(kind -> kind != Kind.IMAGES).toList();
    // the key includes the readable images, so no cached result outlives a permission
    Object key = List.of(text, kinds, row, search.limit(), ids(images));
    List<Callable<SearchResult>> searches =
        slow.stream()
            .<Callable<SearchResult>>map(kind -> () -> inBackground(search, kind))
            .toList();
    SearchResult imageResult = kinds.contains(Kind.IMAGES) ? search.find(Kind.IMAGES) : null;
    List<Optional<SearchResult>> results =
        slow.isEmpty()
            ? List.of()
            : BackgroundTasks.awaitEach(visit, SearchResult.class, key, searches, endNanos);
    List<SearchResultView> found = new ArrayList<>();
    for (Kind kind : kinds) {
      SearchResult answer =
          kind == Kind.IMAGES ? imageResult : results.get(slow.indexOf(kind)).orElse(null);
      List<? extends SearchResult.Hit> hits = answer == null ? List.of() : answer.best();
      found.add(new SearchResultView(text, kind, answer, Paginated.of(visit, hits, PAGE_SIZE)));
    }
    return found;
  }

  private static SearchResult inBackground(Search search, Kind kind) throws IOException {
    if (kind != Kind.WORDS && search.text().allVersions()) {
      search.library().coverage().ofImages(null, true); // fills the cache that the page reads
    }
    if (kind == Kind.PACKAGES && search.text().allVersions()) {
      search.library().coverage().ofPackages(null, true);
    }
    return search.find(kind);
  }

  private static List<Long> ids(List<ImageSummary> images) {
    return images.stream().map(ImageSummary::id).toList();
  }
}
