package io.intarsia.server.search;

import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.List;

/**
 * One search, run separately for each kind. Thread-safe.
 *
 * @param library with the user's permissions
 * @param images all images that the user can read; their damage may be outdated
 * @param row the key of a path or package to list for each version, or ""
 * @param limit the number of hits to keep for each kind
 */
public record Search(
    LocalServices library, List<ImageSummary> images, SearchText text, String row, int limit) {

  /** The hits of one kind. An error becomes a note, so that other kinds still return results. */
  public SearchResult find(Kind kind) throws IOException {
    try {
      return switch (kind) {
        case VERSIONS -> versions();
        case IMAGES -> images(new ImageQuery(text));
        case PACKAGES -> packages(new PackageFilter(text));
        case FILES -> files(FileQuery.named(text));
        case WORDS -> files(FileQuery.withWords(text));
      };
    } catch (LibraryException | StoreException | ClusterException e) {
      return SearchResult.impossible(kind.title() + " were not searched: " + e.getMessage());
    }
  }

  private SearchResult versions() throws IOException {
    String sha256 = text.sha256();
    return SearchResult.of(
        sha256 == null
            ? List.of()
            : library.searchVersions(sha256).stream().map(SearchResult.VersionHit::new).toList(),
        limit);
  }

  /** Hits show the current damage, which changes without a record. */
  private SearchResult images(ImageQuery wanted) throws IOException {
    return wanted.find(
        images.stream().anyMatch(wanted::matches) ? library.list() : List.of(), limit);
  }

  private SearchResult packages(PackageFilter wanted) throws IOException {
    return row.isEmpty() ? wanted.find(library, limit) : wanted.findEach(library, row, limit);
  }

  private SearchResult files(FileQuery wanted) throws IOException {
    return row.isEmpty() ? wanted.find(library, limit) : wanted.findEach(library, row, limit);
  }
}
