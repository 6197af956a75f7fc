package io.intarsia.server.page;

import io.intarsia.remote.protocol.MalformedMessageException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a long list.
 *
 * @param from the index of the first item
 * @param total the number of items on all pages
 * @param before the previous page's URL, or null
 * @param next the next page's URL, or null
 */
public record Paginated<T>(
    List<T> items, int from, int total, @Nullable String before, @Nullable String next) {

  /** The page requested with {@code ?from=N}. */
  public static <T> Paginated<T> of(Visit visit, List<T> all, int pageSize)
      throws MalformedMessageException {
    int from = Math.min(visit.number("from"), Math.max(0, all.size() - 1));
    return of(
        visit,
        all.subList(from, Math.min(all.size(), from + pageSize)),
        from,
        all.size(),
        pageSize);
  }

  /** A page whose items are already selected. */
  static <T> Paginated<T> of(Visit visit, List<T> items, int from, int total, int pageSize)
      throws MalformedMessageException {
    int to = from + items.size();
    return new Paginated<>(
        items,
        from,
        total,
        from == 0 ? null : visit.urlWith("from", Math.max(0, from - pageSize)),
        to == total ? null : visit.urlWith("from", to));
  }
}
