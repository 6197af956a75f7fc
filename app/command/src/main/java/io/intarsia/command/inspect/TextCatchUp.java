package io.intarsia.command.inspect;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.Intarsia;
import io.intarsia.command.ResultLimit;
import io.intarsia.command.store.ReindexCommand;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds new versions to an existing full-text index before a search, where the user may. */
record TextCatchUp(Intarsia program, LibraryServices library) {
  /** Returns the selected versions that the index still does not cover. */
  List<ImageReference> run(SearchQuery query, Predicate<@Nullable Integer> isSelected)
      throws IOException {
    List<ImageReference> missing = missing(query, isSelected);
    // A server updates its index in the background, and a request must not wait for that.
    if (missing.isEmpty() || program.isRunByServer()) {
      return missing;
    }
    // This fails if there is no index. Creating one takes long, so it is the user's decision.
    ResultLimit.run(1, limit -> library.search(query, _ -> limit.count()));
    try {
      ReindexCommand.indexText(library, program.progress());
      missing = missing(query, isSelected);
    } catch (NotAllowedException | ReadOnlyStoreException | StoreFullException e) {
      DebugLog.ignored("cannot update the full-text index", e);
      program.hint(
          program.stores().server() == null
              ? "to update the full-text index, the store's owner can run 'intarsia reindex --text'"
              : "the server will update the full-text index shortly");
    }
    return missing;
  }

  private List<ImageReference> missing(SearchQuery query, Predicate<@Nullable Integer> isSelected)
      throws IOException {
    return query.text() == null
        ? List.of()
        : library.withUnreadText(query).stream()
            .filter(each -> isSelected.test(each.version()))
            .toList();
  }
}
