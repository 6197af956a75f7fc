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
public record Part<T>(
    List<T> items, int from, int total, @Nullable String before, @Nullable String next) {

  /** The page requested with {@code ?from=N}. */
  public static <T> Part<T> of(Visit visit, List<T> all, int most)
      throws MalformedMessageException {
    int from = Math.min(visit.number("from"), Math.max(0, all.size() - 1));
    int to = Math.min(all.size(), from + most);
    return new Part<>(
        all.subList(from, to),
        from,
        all.size(),
        from == 0 ? null : visit.addressWith("from", Math.max(0, from - most)),
        to == all.size() ? null : visit.addressWith("from", to));
  }
}
