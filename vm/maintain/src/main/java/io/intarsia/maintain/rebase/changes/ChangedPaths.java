package io.intarsia.maintain.rebase.changes;

import io.intarsia.library.Library;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Compares some of the files of two versions. */
public final class ChangedPaths {
  private ChangedPaths() {}

  /** Those of the guest's paths that differ in more than their times. */
  public static List<String> among(
      List<String> paths, Library library, ImageReference before, ImageReference after)
      throws IOException {
    List<String> changed = new ArrayList<>();
    try (OpenTrees trees = library.openTrees()) {
      GuestSystem system = GuestSystem.open(library, trees, before, null);
      Side one = new Side(library, system);
      Side other = new Side(library, GuestSystem.open(library, trees, after, system.layout()));
      for (String path : paths) {
        String raw = RawText.encode(path);
        if (!EntryDifference.equalsIgnoringTimes(one.at(raw), other.at(raw))) {
          changed.add(path);
        }
      }
    }
    return changed;
  }
}
