package io.intarsia.library;

import io.intarsia.catalog.Gap;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Relevance;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.SearchQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells what the listings, searches and comparisons of a library leave out, such as an encrypted
 * partition. A result is complete if its list is empty. The commands report the same gaps.
 */
public final class Gaps {
  private final LibraryServices library;

  private Gaps(LibraryServices library) {
    this.library = library;
  }

  public static Gaps of(Library library) {
    return new Gaps(LibraryServices.of(library));
  }

  /** For {@link Library#ls} and {@link Library#cat}, or for an extraction, which is recursive. */
  public List<Gap> ofPath(PathReference path, boolean recursive) throws IOException {
    return Unexamined.gaps(
        library.coverage().ofPath(path), recursive ? Question.TREE : Question.ENTRIES);
  }

  /** For {@link Library#software}. */
  public List<Gap> ofSoftware(ImageReference version) throws IOException {
    ImageReference exact = library.show(version).summary().reference();
    List<Unexamined> parts = new ArrayList<>(library.coverage().ofVersion(exact));
    library.software(exact).notes().forEach(note -> parts.add(Unexamined.ofPackages(exact, note)));
    return Unexamined.gaps(parts, Question.TREE);
  }

  public List<Gap> ofSearch(SearchQuery query) throws IOException {
    List<ImageReference> unindexed =
        query.text() == null ? List.of() : library.withUnreadText(query);
    return Unexamined.gaps(relevance().ofSearch(query, unindexed), Relevance.question(query));
  }

  public List<Gap> ofSearch(PackageQuery query) throws IOException {
    Coverage coverage = library.coverage();
    List<Unexamined> parts = new ArrayList<>(coverage.ofImages(query.image(), query.allVersions()));
    parts.addAll(coverage.ofPackages(query.image(), query.allVersions()));
    return Unexamined.gaps(parts, Question.TREE);
  }

  public List<Gap> ofComparison(ImageReference a, ImageReference b) throws IOException {
    return Unexamined.gaps(relevance().ofComparison(a, b), Question.CONTENTS);
  }

  public List<Gap> ofComparison(PathReference a, PathReference b) throws IOException {
    return Unexamined.gaps(relevance().ofComparison(a, b), Question.CONTENTS);
  }

  private Relevance relevance() {
    return new Relevance(library.coverage());
  }
}
