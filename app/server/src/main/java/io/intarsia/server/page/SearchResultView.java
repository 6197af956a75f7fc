package io.intarsia.server.page;

import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchHit;
import io.intarsia.server.search.Kind;
import io.intarsia.server.search.SearchResult;
import io.intarsia.server.search.SearchText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view model for one kind of search result.
 *
 * @param answer null while the search is running
 * @param part the hits on this page
 */
public record SearchResultView(
    SearchText text,
    Kind kind,
    @Nullable SearchResult answer,
    Paginated<? extends SearchResult.Hit> part) {

  /** The hits on this page, cast to their type. */
  public <T extends SearchResult.Hit> List<T> hits(Class<T> type) {
    return part.items().stream().map(type::cast).toList();
  }

  /** How many hits there are on all pages. */
  public int total() {
    return answer == null ? 0 : answer.total();
  }

  /** Whether the search has finished without hits. */
  public boolean isNothing() {
    return answer != null && answer.isSearched() && answer.total() == 0;
  }

  /** The page with all hits of this kind. */
  public PageUrl all() {
    return address(text, kind);
  }

  /** Whether these are files or packages from all versions, at the user's request. */
  public boolean hasAllVersions() {
    return (kind == Kind.FILES || kind == Kind.PACKAGES) && text.allVersions();
  }

  public static PageUrl history(SearchHit hit) {
    return withPath(PageUrl.of("images", hit.image(), "history"), hit.reference());
  }

  private static PageUrl withPath(PageUrl base, PathReference path) {
    PageUrl address = base.path(NameBytes.decode(path.path()));
    return path.partition() == null ? address : address.with("part", path.partition());
  }

  /** The page with all hits of a kind, or with the top hits of each kind for null. */
  public static PageUrl address(SearchText text, @Nullable Kind kind) {
    PageUrl address = PageUrl.of("search").with("q", text.typed());
    if (kind != null) {
      address.with("in", kind.key());
    }
    return text.allVersions() ? address.with("versions", "all") : address;
  }

  public static PageUrl address(SearchHit hit) {
    return withPath(PageUrl.of("images", hit.image(), hit.version(), "files"), hit.reference());
  }

  /** The text for a hit that other versions have too. Default versions count as images. */
  public String others(int versions) {
    String unit =
        hasAllVersions() || (kind == Kind.FILES && text.sha256() != null) ? "version" : "image";
    return Shown.count(versions - 1) + " more " + unit + (versions == 2 ? "" : "s");
  }

  /** A sentence that lists the kinds without hits; "" if there are none. */
  public static String nothing(List<SearchResultView> all) {
    List<String> kinds =
        all.stream().filter(SearchResultView::isNothing).map(each -> each.kind.one()).toList();
    if (kinds.isEmpty()) {
      return "";
    }
    String before = String.join(", no ", kinds.subList(0, kinds.size() - 1));
    return "No " + (before.isEmpty() ? "" : before + " and no ") + kinds.getLast() + " was found.";
  }
}
