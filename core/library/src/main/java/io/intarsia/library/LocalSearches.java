package io.intarsia.library;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanContents;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.library.scan.ScanVisitor;
import io.intarsia.library.scan.StoredFindings;
import io.intarsia.library.search.FileSearch;
import io.intarsia.library.search.IndexText;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.PackageSearch;
import io.intarsia.library.search.PackageVisitor;
import io.intarsia.library.search.PathRanking;
import io.intarsia.library.search.PathSearch;
import io.intarsia.library.search.RankedPaths;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.SearchVisitor;
import io.intarsia.library.search.TextIndexed;
import io.intarsia.library.workspace.VersionFinder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The part of {@link LocalLibrary} that searches and scans versions. */
interface LocalSearches extends LocalPart {
  @Override
  default StoredFindings findings() {
    return new StoredFindings(workspaces());
  }

  @Override
  default void search(SearchQuery query, SearchVisitor visitor) throws IOException {
    workspaces().run(workspace -> new FileSearch(workspace, query, visitor).run());
  }

  @Override
  default RankedPaths searchPaths(SearchQuery query, PathRanking ranking, int limit)
      throws IOException {
    return workspaces().call(workspace -> new PathSearch(workspace, query, ranking, limit).run());
  }

  @Override
  default List<ImageReference> searchVersions(String sha256) throws IOException {
    return workspaces().call(workspace -> VersionFinder.withSha256(workspace, sha256));
  }

  @Override
  default List<ImageReference> withUnreadText(SearchQuery query) throws IOException {
    return workspaces().call(workspace -> FileSearch.withUnreadText(workspace, query));
  }

  @Override
  default void searchPackages(PackageQuery query, PackageVisitor visitor) throws IOException {
    workspaces().run(workspace -> new PackageSearch(workspace, query).run(visitor));
  }

  @Override
  default TextIndexed indexText(long maxBytes, Progress progress) throws IOException {
    return asAdministrator()
        .call(workspace -> {
          workspace.requireWritable();
          return new IndexText(workspace, progress).run(maxBytes);
        });
  }

  @Override
  default void reportScan(String command, List<ScanOutcome> outcomes) throws IOException {
    findings().report(command, outcomes);
  }

  @Override
  default ScanResult scan(
      List<ImageReference> versions,
      ContentScanner scanner,
      Path temporary,
      ScanVisitor visitor,
      Progress progress)
      throws IOException {
    return workspaces()
        .call(workspace ->
            new ScanContents(workspace, scanner, progress).run(versions, temporary, visitor));
  }
}
