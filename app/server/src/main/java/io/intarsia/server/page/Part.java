package io.intarsia.server.page;

import io.intarsia.remote.protocol.MalformedMessageException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a long list, as one page shows it.
 *
 * @param items on this page
 * @param from number of the first one, from 0
 * @param total how many there are on all pages
 * @param before address of the page before, or null
 * @param next address of the next page, or null
 */
public record Part<T>(
    List<T> items, int from, int total, @Nullable String before, @Nullable String next) {

  /** The part that a visitor asks for with {@code ?from=N}. */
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
