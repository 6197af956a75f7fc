package io.intarsia.library.search;

import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.IndexFiles;
import io.intarsia.library.index.IndexedVersion;
import io.intarsia.library.index.Listing;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.Paths;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches the files of versions using the file index. */
public final class FileSearch {
  private final Workspace workspace;
  private final SearchQuery query;
  private final ContentVisitor visitor;
  private final @Nullable Glob glob;
  private final ContentDigests digests;

  /** How many more bytes of large files may be read to compute a missing SHA-256. */
  private long hashBudget;

  public FileSearch(Workspace workspace, SearchQuery query, SearchVisitor visitor) {
    this(workspace, query, (hit, _) -> visitor.hit(hit));
  }

  private FileSearch(Workspace workspace, SearchQuery query, ContentVisitor visitor) {
    this.workspace = workspace;
    this.query = query;
    this.visitor = visitor;
    this.digests = new ContentDigests(workspace);
    this.glob = query.glob() == null ? null : new Glob(query.glob(), query.ignoreCase());
    this.hashBudget =
        query.conditions().size() == null ? ContentDigests.QUICK_BYTES : Long.MAX_VALUE;
  }

  @FunctionalInterface
  public interface ContentVisitor {
    void hit(SearchHit hit, ContentId content) throws IOException;
  }

  /** Visits the files of some versions that have one of some contents, version by version. */
  public static void ofContents(
      Workspace workspace,
      FileIndex index,
      List<VersionFinder.Found> versions,
      Collection<Fingerprint> contents,
      ContentVisitor visitor)
      throws IOException {
    FingerprintSet wanted = new FingerprintSet();
    contents.forEach(wanted::add);
    new FileSearch(workspace, new SearchQuery(null, null, null, true), visitor)
        .run(index, versions, wanted);
  }

  /** The contents without an indexed SHA-256 that have the query's SHA-256, if it has one. */
  static FingerprintSet unhashedMatches(
      Workspace workspace, SearchQuery query, FileIndex index, List<VersionFinder.Found> versions)
      throws IOException {
    FingerprintSet found = new FingerprintSet();
    ContentVisitor collector =
        (_, content) -> {
          if (content.knownSha256() == null) {
            found.add(content.requireFingerprint());
          }
        };
    if (query.sha256() != null) {
      new FileSearch(workspace, query, collector).run(index, versions, null);
    }
    return found;
  }

  /** Visits all hits, version by version. */
  public void run() throws IOException {
    List<VersionFinder.Found> versions =
        SearchedVersions.of(workspace, query.image(), query.allVersions());
    FingerprintSet contents = query.text() == null ? null : contents(query.text());
    try (FileIndex index = IndexFiles.of(workspace, versions)) {
      run(index, versions, contents);
    }
  }

  private void run(
      FileIndex index, List<VersionFinder.Found> versions, @Nullable FingerprintSet contents)
      throws IOException {
    FileLister lister = new FileLister(workspace.objects(), digests);
    Owners owners = new Owners(workspace.store().reader(), index, query.conditions().owner());
    Map<Long, Matches> byOwner = new HashMap<>();
    DerivedFacts facts = workspace.facts();

    for (VersionFinder.Found found : versions) {
      IndexedVersion version = index.version(found.manifest());
      GuestMounts mounts = GuestMounts.of(workspace, facts, found.manifest());
      Long owner = version == null ? null : owners.in(version, mounts);
      if (version != null && owner != null) {
        Matches matches =
            byOwner.computeIfAbsent(
                owner,
                _ ->
                    new Matches(
                        index, new Matches.Condition(query, glob, contents, owner, _ -> true)));
        for (IndexedVersion.Root root : version.roots()) {
          new Walk(found, root.partition(), mounts, index, matches, lister).run(root.directory());
        }
      }
    }
    facts.save();
  }

  /** The versions in the scope of a text query that are not fully indexed yet. */
  public static List<ImageReference> withUnreadText(Workspace workspace, SearchQuery query)
      throws IOException {
    return withUnreadText(
        workspace, SearchedVersions.of(workspace, query.image(), query.allVersions()));
  }

  static List<ImageReference> withUnreadText(
      Workspace workspace, List<VersionFinder.Found> versions) throws IOException {
    Set<Fingerprint> read = TextIndex.installed().versions(workspace.store()).whole();
    return versions.stream()
        .filter(each -> !read.contains(each.manifest()))
        .map(VersionFinder.Found::reference)
        .toList();
  }

  private FingerprintSet contents(String text) throws IOException {
    FingerprintSet contents = TextIndex.installed().find(workspace.store(), text);
    if (contents == null) {
      throw new LibraryException(
          "there is no full-text index; run 'intarsia reindex --text' to create it");
    }
    return contents;
  }

  /** A directory on the way down. */
  private record Level(byte[] path, Listing entries) {}

  /** Walks through the directories of a tree that lead to hits. */
  private final class Walk {
    private final VersionFinder.Found version;
    private final String partition;
    private final GuestMounts mounts;
    private final GuestPaths paths;
    private final FileIndex index;
    private final Matches matches;
    private final FileLister lister;
    private final ArrayDeque<Level> stack = new ArrayDeque<>();

    Walk(
        VersionFinder.Found version,
        String partition,
        GuestMounts mounts,
        FileIndex index,
        Matches matches,
        FileLister lister) {
      this.version = version;
      this.partition = partition;
      this.mounts = mounts;
      this.paths = mounts.paths(partition);
      this.index = index;
      this.matches = matches;
      this.lister = lister;
    }

    void run(int root) throws IOException {
      enter(new byte[] {'/'}, root);
      while (!stack.isEmpty()) {
        Level level = stack.element();
        if (!level.entries.hasNext()) {
          stack.pop();
        } else {
          int entry = level.entries.next();
          if (matches.leadsToMatch(entry)) {
            enter(Paths.child(level.path, index.name(entry)), index.child(entry));
          }
        }
      }
    }

    private void enter(byte[] path, int directory) throws IOException {
      if (!matches.containsMatch(directory) || !paths.mayBeBelow(glob, path)) {
        return;
      }
      for (Listing entries = index.list(directory); entries.hasNext(); ) {
        int entry = entries.next();
        if (matches.has(entry)) {
          hit(Paths.child(path, index.name(entry)), entry);
        }
      }
      stack.push(new Level(path, index.list(directory)));
    }

    private void hit(byte[] path, int entry) throws IOException {
      if (paths.matches(glob, path)) {
        DirectoryEntry file = index.entry(entry);
        if (query.sha256() == null || query.sha256().equals(sha256(file))) {
          visitor.hit(
              mounts.hit(version, partition, lister.describe(path, file), glob), file.content());
        }
      }
    }

    /** Computes a missing SHA-256; null if the file is damaged or exceeds the budget. */
    private @Nullable String sha256(DirectoryEntry file) throws IOException {
      try {
        String known = lister.sha256(file.content());
        long cost = file.size() < ContentList.LARGE_BYTES ? 0 : file.size();
        if (known != null || cost > hashBudget) {
          return known;
        }
        hashBudget -= cost;
        return digests.compute(file.content());
      } catch (StoreException e) {
        return null;
      }
    }
  }
}
