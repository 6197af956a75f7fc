package io.intarsia.library.compare;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.compare.FileDifference.Kind;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ObjectSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The differences between two trees, in the byte order of their paths. They are kept if there are
 * few. Otherwise, each visit walks the trees again.
 */
public final class FoundDifferences {
  static final int MAX_KEPT = Budget.scaled(50_000);

  private final ObjectSource objects;
  private final List<EntryPair> roots;
  private final List<EntryPair> kept = new ArrayList<>();
  private List<String> unread = List.of();
  private boolean isKept = true;

  FoundDifferences(ObjectSource objects, List<EntryPair> roots, int maxKept) throws IOException {
    this.objects = objects;
    this.roots = roots;
    TreeComparison walk = new TreeComparison(objects, roots, EnumSet.allOf(Kind.class));
    for (EntryPair pair = walk.next(); pair != null; pair = walk.next()) {
      if (kept.size() == maxKept) {
        isKept = false;
        kept.clear();
        break;
      }
      if (pair.difference() != null) {
        kept.add(pair);
      }
    }
  }

  /** Adds places without a file listing whose bytes differ. They follow the modified files. */
  FoundDifferences withUnread(List<String> names) {
    unread = names;
    return this;
  }

  /** Visits the modified entries and those of the given kinds, and possibly others. */
  public void visitEntries(Set<Kind> kinds, EntryVisitor visitor) throws IOException {
    if (isKept) {
      for (EntryPair pair : kept) {
        visitor.entries(pair);
      }
    } else {
      new TreeComparison(objects, roots, kinds).forEach(visitor);
    }
  }

  /** Visits the differences of each set of kinds in turn. */
  public void visit(List<Set<Kind>> groups, FileDifference.Visitor visitor) throws IOException {
    if (groups.size() > Kind.values().length) {
      throw new LibraryException("too many groups of differences were requested");
    }
    for (Set<Kind> kinds : groups) {
      visitEntries(
          kinds,
          pair -> {
            FileDifference difference = pair.difference();
            if (difference != null && kinds.contains(difference.kind())) {
              visitor.found(difference);
            }
          });
      for (String name : kinds.contains(Kind.MODIFIED) ? unread : List.<String>of()) {
        byte[] path = (name + ":").getBytes(StandardCharsets.UTF_8);
        visitor.found(new FileDifference(Kind.MODIFIED, path, List.of("content")));
      }
    }
  }

  /** Collects all differences in memory. */
  public Comparison result() throws IOException {
    Comparison all = new Comparison(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    visit(
        List.of(EnumSet.allOf(Kind.class)),
        each -> {
          switch (each.kind()) {
            case ADDED -> all.added().add(each.path());
            case REMOVED -> all.removed().add(each.path());
            case MODIFIED ->
                all.modified().add(new Comparison.Modified(each.path(), each.changed()));
          }
        });
    return all;
  }
}
