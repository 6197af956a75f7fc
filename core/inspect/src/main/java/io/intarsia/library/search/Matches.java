package io.intarsia.library.search;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.Listing;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index entries that match a query, and the directories above them. For a query on whole paths,
 * these entries are only candidates. A directory is examined when it is first asked for.
 */
final class Matches {
  private final FileIndex index;
  private final BitSet entries = new BitSet();
  private final BitSet directories = new BitSet();

  /** The entries that are directories with a match below. */
  private final BitSet leading = new BitSet();

  private final BitSet examinedEntries = new BitSet();
  private final BitSet examinedDirectories = new BitSet();
  private final Condition condition;
  private final boolean needsEntry;

  /**
   * Null contents and an owner of -1 match everything.
   *
   * @param unhashed which contents without an indexed SHA-256 match the query's SHA-256
   */
  record Condition(
      SearchQuery query,
      @Nullable Glob glob,
      @Nullable FingerprintSet contents,
      long owner,
      Predicate<Fingerprint> unhashed) {
    private boolean isNamed(FileIndex index, int entry) throws IOException {
      if (glob == null) {
        return true;
      }
      byte[] name = index.name(entry);
      return glob.matchesWholePath() ? glob.mayEndWith(name) : glob.matches(name);
    }

    private boolean needsEntry() {
      return query.sha256() != null
          || !query.conditions().equals(FileConditions.NONE)
          || contents != null;
    }

    private boolean matches(DirectoryEntry entry) {
      return (owner < 0 || entry.uid() == owner)
          && query.conditions().match(entry)
          && hasContent(entry);
    }

    private boolean hasSha256(ContentId content) {
      String known = content.knownSha256();
      return known != null
          ? known.equals(query.sha256())
          : content.kind() == ContentId.Kind.LIST && unhashed.test(content.requireFingerprint());
    }

    private boolean hasContent(DirectoryEntry entry) {
      if (query.sha256() == null && contents == null) {
        return true;
      }
      ContentId content = entry.content();
      return entry.type() == FileType.FILE
          && (query.sha256() == null || hasSha256(content))
          && (contents == null
              || (content.fingerprint() != null && contents.contains(content.fingerprint())));
    }
  }

  Matches(FileIndex index, Condition condition) {
    this.index = index;
    this.condition = condition;
    this.needsEntry = condition.needsEntry();
  }

  /** A directory that is being examined, and the entry that led to it. */
  private record Level(int entry, int directory, Listing listing) {}

  private void examine(int root) throws IOException {
    ArrayDeque<Level> stack = new ArrayDeque<>();
    stack.push(new Level(-1, root, index.list(root)));
    while (!stack.isEmpty()) {
      Level below = advance(stack.element());
      if (below != null) {
        stack.push(below);
        continue;
      }
      Level done = stack.pop();
      examinedDirectories.set(done.directory);
      if (!stack.isEmpty() && directories.get(done.directory)) {
        leading.set(done.entry);
        directories.set(stack.element().directory);
      }
    }
  }

  /** Examines entries up to a subdirectory that is new, and returns that. */
  private @Nullable Level advance(Level level) throws IOException {
    while (level.listing.hasNext()) {
      int entry = level.listing.next();
      int child = examinedEntries.get(entry) ? -1 : examineEntry(entry);
      if (entries.get(entry) || leading.get(entry)) {
        directories.set(level.directory);
      }
      if (child >= 0 && !examinedDirectories.get(child)) {
        return new Level(entry, child, index.list(child));
      }
    }
    return null;
  }

  /** Returns the entry's directory, or -1. */
  private int examineEntry(int entry) throws IOException {
    examinedEntries.set(entry);
    if (condition.isNamed(index, entry) && (!needsEntry || condition.matches(index.entry(entry)))) {
      entries.set(entry);
    }
    int child = index.child(entry);
    if (child >= 0 && directories.get(child)) {
      leading.set(entry);
    }
    return child;
  }

  /** Whether an entry matches. Call {@link #containsMatch} for its directory first. */
  boolean has(int entry) {
    return entries.get(entry);
  }

  /** Whether there is something in or below a directory. */
  boolean containsMatch(int directory) throws IOException {
    if (!examinedDirectories.get(directory)) {
      examine(directory);
    }
    return directories.get(directory);
  }

  /** Whether an entry is a directory with something below. */
  boolean leadsToMatch(int entry) {
    return leading.get(entry);
  }
}
