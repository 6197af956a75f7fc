package io.intarsia.maintain.rebase.changes;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.rebase.dpkg.DpkgDatabase;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.packages.rpm.RpmDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the owners of an image and its ancestors did to files, where no package database shows it. A
 * version that has the same packages as its parent cannot be the work of a package's script.
 */
final class PastEdits {
  private final Library library;
  private final OpenTrees trees;
  private final ImageReference version;
  private @Nullable List<Edit> edits;

  private record Edit(Side before, Side after) {}

  PastEdits(Library library, OpenTrees trees, ImageReference version) {
    this.library = library;
    this.trees = trees;
    this.version = version;
  }

  /** Whether the result lacks an edit that the image had. */
  boolean areUndone(String path, Side ours, Side result) throws IOException {
    String kept = ours.text(path);
    String now = result.text(path);
    for (Edit edit : edits()) {
      if (!edit.before.hasSameContent(edit.after, path)) {
        String before = edit.before.text(path);
        String after = edit.after.text(path);
        if (before != null
            && after != null
            && kept != null
            && now != null
            && ours.at(path) != null) {
          if (Lines.undo(now, before, after, kept)) {
            return true;
          }
        } else if (edit.after.hasSameContent(ours, path)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether an edit removed a file's capabilities, and the image still lacks them. */
  boolean haveRemovedCapabilities(String path, Side ours) throws IOException {
    for (Edit edit : edits()) {
      if (Permissions.lostCapabilities(edit.before.at(path), edit.after.at(path))
          && Permissions.lostCapabilities(edit.before.at(path), ours.at(path))) {
        return true;
      }
    }
    return false;
  }

  private List<Edit> edits() throws IOException {
    if (edits == null) {
      edits = new ArrayList<>();
      Map<String, Integer> newest = new HashMap<>();
      newest.put(version.name(), Objects.requireNonNullElse(version.version(), Integer.MAX_VALUE));
      library.ancestors(version).forEach(each -> newest.putIfAbsent(each.image(), each.version()));
      for (Map.Entry<String, Integer> image : newest.entrySet()) {
        addEdits(image.getKey(), image.getValue(), edits);
      }
    }
    return edits;
  }

  private void addEdits(String image, int newest, List<Edit> to) throws IOException {
    for (VersionSummary each :
        ifReadable(() -> library.versions(image), List.<VersionSummary>of())) {
      String parent = each.derivedFrom();
      if (parent != null && each.version() <= newest) {
        to.addAll(
            ifReadable(() -> edit(ImageReference.parse(parent), each.reference()), List.of()));
      }
    }
  }

  private List<Edit> edit(ImageReference parent, ImageReference child) throws IOException {
    Side before = new Side(GuestSystem.open(library, trees, parent, null));
    Side after = new Side(GuestSystem.open(library, trees, child, null));
    for (String database : RpmDatabase.PATHS) {
      if (!before.hasSameContent(after, database)) {
        return List.of();
      }
    }
    return before.hasSameContent(after, DpkgDatabase.STATUS)
        ? List.of(new Edit(before, after))
        : List.of();
  }

  /** Earlier versions may have been removed, or be hidden from the user. */
  private static <T> T ifReadable(IoSupplier<T> lookUp, T missing) throws IOException {
    try {
      return lookUp.get();
    } catch (LibraryException e) {
      DebugLog.ignored("cannot read an earlier version", e);
      return missing;
    }
  }
}
