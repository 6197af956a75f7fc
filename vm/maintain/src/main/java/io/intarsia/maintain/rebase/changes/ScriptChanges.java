package io.intarsia.maintain.rebase.changes;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds what the scripts of packages have changed outside those packages' own files. */
public final class ScriptChanges {
  private ScriptChanges() {}

  /**
   * The sorted paths, for display.
   *
   * @param base the new base of a rebase, whose edits are left out; null for an update
   */
  public static List<String> between(
      Library library, ImageReference from, ImageReference to, @Nullable ImageReference base)
      throws IOException {
    List<String> paths = new ArrayList<>();
    try (OpenTrees trees = library.openTrees()) {
      GuestSystem system = GuestSystem.open(library, trees, from, null);
      Side before = new Side(library, system);
      Side after = new Side(library, GuestSystem.open(library, trees, to, system.layout()));
      Side theirs =
          base == null
              ? null
              : new Side(library, GuestSystem.open(library, trees, base, system.layout()));
      for (String path : before.differences(after, StateFile::isRoutine)) {
        boolean isOfBase =
            theirs != null && theirs.hasSameContent(after, path) && !theirs.edit(path).isEmpty();
        if (!isOfBase && !isUnpacked(path, before, after)) {
          paths.add(NameBytes.decode(SystemFiles.bytes(path)));
        }
      }
    }
    return paths;
  }

  /** Whether it came or went with a package, and is not configuration that was changed later. */
  private static boolean isUnpacked(String path, Side before, Side after) throws IOException {
    return !before.hasSamePackage(after, path) && !after.isEditedConfiguration(path);
  }
}
