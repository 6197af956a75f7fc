package io.intarsia.library.search;

import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.IndexFiles;
import io.intarsia.library.index.IndexedVersion;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.FingerprintSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the paths that match a query and keeps the highest ranked. */
public final class PathSearch {
  private static final Comparator<Candidate> BEST_FIRST =
      Comparator.comparingInt(Candidate::rank)
          .thenComparingInt(each -> -each.versions)
          .thenComparingInt(each -> each.path.length)
          .thenComparing(Candidate::path, Arrays::compareUnsigned);

  private final Workspace workspace;
  private final SearchQuery query;
  private final PathRanking ranking;
  private final int limit;
  private final @Nullable Glob glob;
  private final List<Root> roots = new ArrayList<>();
  private final TreeSet<Candidate> best = new TreeSet<>(BEST_FIRST);
  private int total;

  private record Root(VersionFinder.Found version, String partition, GuestMounts mounts) {}

  private record Candidate(int rank, int versions, byte[] path, int root, int entry) {}

  /** Keeps at most {@code limit} paths. */
  public PathSearch(Workspace workspace, SearchQuery query, PathRanking ranking, int limit) {
    this.workspace = workspace;
    this.query = query;
    this.ranking = ranking;
    this.limit = limit;
    this.glob = query.glob() == null ? null : new Glob(query.glob(), query.ignoreCase());
  }

  /** Searches, once. */
  public RankedPaths run() throws IOException {
    if (query.conditions().owner() != null) {
      throw new LibraryException("cannot filter by owner when ranking search results");
    }
    List<VersionFinder.Found> searched =
        SearchedVersions.of(workspace, query.image(), query.allVersions());
    FingerprintSet contents = null;
    int unread = 0;
    if (query.text() != null) {
      contents = TextIndex.installed().find(workspace.store(), query.text());
      if (contents == null) {
        return new RankedPaths(List.of(), 0, searched.size(), searched.size());
      }
      unread = FileSearch.withUnreadText(workspace, searched).size();
    }
    try (FileIndex index = IndexFiles.of(workspace, searched)) {
      walk(index, searched, contents);
      return new RankedPaths(described(index), total, searched.size(), unread);
    }
  }

  private void walk(
      FileIndex index, List<VersionFinder.Found> versions, @Nullable FingerprintSet contents)
      throws IOException {
    FingerprintSet unhashed = FileSearch.unhashedMatches(workspace, query, index, versions);
    Matches matches =
        new Matches(index, new Matches.Condition(query, glob, contents, -1, unhashed::contains));
    JointWalk walk = new JointWalk(index, matches, glob, ranking);
    DerivedFacts facts = workspace.facts();
    for (int i = 0; i < versions.size(); i++) {
      VersionFinder.Found found = versions.get(i);
      IndexedVersion version = index.version(found.manifest());
      if (version != null) {
        GuestMounts mounts = GuestMounts.of(workspace, facts, found.manifest());
        for (IndexedVersion.Root root : version.roots()) {
          walk.addRoot(i, roots.size(), root.directory(), mounts.paths(root.partition()));
          roots.add(new Root(found, root.partition(), mounts));
        }
      }
    }
    facts.save();
    walk.run(this::consider);
  }

  private void consider(byte[] path, int rank, JointWalk.Holders holders) {
    total++;
    best.add(new Candidate(rank, holders.count(), path, holders.firstRoot(), holders.firstEntry()));
    if (best.size() > limit) {
      best.pollLast();
    }
  }

  private List<RankedPaths.Found> described(FileIndex index) throws IOException {
    FileLister lister = new FileLister(workspace.objects(), new ContentDigests(workspace));
    List<RankedPaths.Found> found = new ArrayList<>();
    for (Candidate each : best) {
      Root root = roots.get(each.root);
      ListedFile file = lister.describe(each.path, index.entry(each.entry));
      SearchHit hit = root.mounts.hit(root.version, root.partition, file, glob);
      found.add(new RankedPaths.Found(hit, each.versions));
    }
    return found;
  }
}
