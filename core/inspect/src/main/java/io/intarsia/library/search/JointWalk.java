package io.intarsia.library.search;

import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.Listing;
import io.intarsia.library.view.Paths;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Walks the trees of many versions together, path by path. A directory that many versions share at
 * the same path, and with the same mounts, is listed only once.
 */
final class JointWalk {
  private final FileIndex index;
  private final Matches matches;
  private final @Nullable Glob glob;
  private final PathRanking ranking;
  private final Map<Directory, Holders> roots = new HashMap<>();

  /** A directory of the index, and the names of its file system in the guest. */
  private record Directory(int number, GuestPaths paths) {}

  /** Receives each matching path once. */
  @FunctionalInterface
  interface Visitor {
    void found(byte[] path, int rank, Holders holders);
  }

  /** The versions that have something at one path. */
  static final class Holders {
    private final BitSet versions = new BitSet();
    private int firstRoot = Integer.MAX_VALUE;
    private int firstEntry;

    private void add(Holders others, int entry) {
      versions.or(others.versions);
      if (others.firstRoot < firstRoot) {
        firstRoot = others.firstRoot;
        firstEntry = entry;
      }
    }

    int count() {
      return versions.cardinality();
    }

    /** The least number of a root that has it. */
    int firstRoot() {
      return firstRoot;
    }

    /** The entry of the index that this root has there. */
    int firstEntry() {
      return firstEntry;
    }
  }

  /** The position in one of the different directories that versions have at a path. */
  private static final class Cursor {
    private final Listing listing;
    private final Holders holders;
    private final GuestPaths paths;
    private int entry;

    Cursor(Listing listing, Holders holders, GuestPaths paths) {
      this.listing = listing;
      this.holders = holders;
      this.paths = paths;
    }
  }

  /** A path, and the cursors of its directories by the name at which they are. */
  private record Level(byte[] path, TreeMap<byte[], List<Cursor>> cursors) {}

  JointWalk(FileIndex index, Matches matches, @Nullable Glob glob, PathRanking ranking) {
    this.index = index;
    this.matches = matches;
    this.glob = glob;
    this.ranking = ranking;
  }

  /** Adds a file system of a version. The caller numbers versions and roots, from 0. */
  void addRoot(int version, int root, int directory, GuestPaths paths) throws IOException {
    if (matches.containsMatch(directory)) {
      Holders holders = roots.computeIfAbsent(new Directory(directory, paths), _ -> new Holders());
      holders.versions.set(version);
      holders.firstRoot = Math.min(holders.firstRoot, root);
    }
  }

  void run(Visitor visitor) throws IOException {
    ArrayDeque<Level> stack = new ArrayDeque<>();
    enter(stack, new byte[] {'/'}, roots);
    while (!stack.isEmpty()) {
      Level level = stack.element();
      Map.Entry<byte[], List<Cursor>> next = level.cursors.pollFirstEntry();
      if (next == null) {
        stack.pop();
      } else {
        byte[] path = Paths.child(level.path, next.getKey());
        enter(stack, path, visit(path, next.getValue(), visitor));
        advance(level, next.getValue());
      }
    }
  }

  private void enter(ArrayDeque<Level> stack, byte[] path, Map<Directory, Holders> directories)
      throws IOException {
    List<Cursor> cursors = new ArrayList<>();
    for (Map.Entry<Directory, Holders> each : directories.entrySet()) {
      Directory directory = each.getKey();
      if (directory.paths.mayBeBelow(glob, path)) {
        cursors.add(new Cursor(index.list(directory.number), each.getValue(), directory.paths));
      }
    }
    if (!cursors.isEmpty()) {
      stack.push(new Level(path, new TreeMap<>(Arrays::compareUnsigned)));
      advance(stack.element(), cursors);
    }
  }

  /** Moves cursors to their next entries that match or lead to a match. */
  private void advance(Level level, List<Cursor> cursors) throws IOException {
    List<Cursor> group = null;
    for (Cursor cursor : cursors) {
      while (cursor.listing.hasNext()) {
        cursor.entry = cursor.listing.next();
        if (matches.has(cursor.entry) || matches.leadsToMatch(cursor.entry)) {
          // most versions share the entry, which saves reading its name again
          if (group == null || group.getLast().entry != cursor.entry) {
            group = level.cursors.computeIfAbsent(index.name(cursor.entry), _ -> new ArrayList<>());
          }
          group.add(cursor);
          break;
        }
      }
    }
  }

  /** Reports a path if it matches, and returns the directories there that contain matches. */
  private Map<Directory, Holders> visit(byte[] path, List<Cursor> cursors, Visitor visitor)
      throws IOException {
    Holders hit = new Holders();
    int best = Integer.MAX_VALUE;
    Map<GuestPaths, Integer> ranks = new HashMap<>();
    Map<Directory, Holders> below = new HashMap<>();
    for (Cursor cursor : cursors) {
      if (matches.has(cursor.entry)) {
        int rank =
            ranks.computeIfAbsent(
                cursor.paths,
                paths -> paths.matches(glob, path) ? paths.rank(ranking, path) : PathRanking.NONE);
        if (rank != PathRanking.NONE) {
          best = Math.min(best, rank);
          hit.add(cursor.holders, cursor.entry);
        }
      }
      if (matches.leadsToMatch(cursor.entry)) {
        below
            .computeIfAbsent(
                new Directory(index.child(cursor.entry), cursor.paths), _ -> new Holders())
            .add(cursor.holders, cursor.entry);
      }
    }
    if (hit.count() > 0) {
      visitor.found(path, best, hit);
    }
    return below;
  }
}
