package io.intarsia.server.search;

import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.List;

/**
 * One search, run separately for each kind. Thread-safe.
 *
 * @param library with the user's permissions
 * @param images all images that the user can read
 * @param row the key of a path or package to list for each version, or ""
 * @param most the number of hits to keep for each kind
 */
public record Search(
    Library library, List<ImageSummary> images, SearchText text, String row, int most) {

  /** The hits of one kind. An error becomes a note, so that other kinds still return results. */
  public Answer find(Kind kind) throws IOException {
    try {
      return switch (kind) {
        case VERSIONS -> versions();
        case IMAGES -> new WantedImages(text).find(images, most);
        case PACKAGES -> packages(new WantedPackages(text));
        case FILES -> files(WantedFiles.named(text));
        case WORDS -> files(WantedFiles.withWords(text));
      };
    } catch (LibraryException | StoreException e) {
      return Answer.impossible(kind.title() + " were not searched: " + e.getMessage());
    }
  }

  private Answer versions() throws IOException {
    String sha256 = text.sha256();
    return Answer.of(
        sha256 == null
            ? List.of()
            : library.searchVersions(sha256).stream().map(Answer.VersionHit::new).toList(),
        most);
  }

  private Answer packages(WantedPackages wanted) throws IOException {
    return row.isEmpty() ? wanted.find(library, most) : wanted.findEach(library, row, most);
  }

  private Answer files(WantedFiles wanted) throws IOException {
    return row.isEmpty() ? wanted.find(library, most) : wanted.findEach(library, row, most);
  }
}
