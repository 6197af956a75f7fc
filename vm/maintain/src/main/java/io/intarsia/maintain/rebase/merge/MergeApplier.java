package io.intarsia.maintain.rebase.merge;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.library.extract.TreePatch;
import io.intarsia.library.progress.Progress;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Applies a merge plan to a mounted system. */
public final class MergeApplier {
  private final SystemFiles theirs;

  /** The first path written for each hard-linked file of the new base. */
  private final Map<SystemFiles.LinkedFile, byte[]> written = new HashMap<>();

  public MergeApplier(SystemFiles theirs) {
    this.theirs = theirs;
  }

  public void run(MergePlan plan, Path root, Progress progress) throws IOException {
    run(plan, root, true, progress);
  }

  /** The same, but leaves out the changes to paths that exist. */
  public void runWithoutReplacing(MergePlan plan, Path root, Progress progress) throws IOException {
    if (!plan.removals().isEmpty() || !plan.changes().isEmpty()) {
      run(plan, root, false, progress);
    }
  }

  private void run(MergePlan plan, Path root, boolean replaces, Progress progress)
      throws IOException {
    progress.begin("merging files", bytes(plan));
    theirs.expect(
        plan.changes().stream().filter(Change.Copy.class::isInstance).map(Change::path).toList());
    try (TreePatch patch = theirs.tree().patch(root, progress)) {
      for (Change.Removal removal : plan.removals()) {
        patch.remove(SystemFiles.bytes(removal.path()));
      }
      for (Change change : plan.changes()) {
        byte[] path = SystemFiles.bytes(change.path());
        if (!replaces && !patch.isVacant(path)) {
          continue;
        }
        switch (change) {
          case Change.Removal _ -> patch.remove(path);
          case Change.Copy copy -> copy(patch, path, copy);
          case Change.Write write ->
              patch.write(path, write.attributes(), SystemFiles.bytes(write.text()));
        }
      }
    } catch (UnwritableException e) {
      // Its advice is for files on the host.
      String cause = String.valueOf(e.getMessage()).replaceFirst("; [^;']*$", "");
      throw new LibraryException(
          "in the image, " + cause.replace("/.intarsia-new", "") + "; the image was not changed",
          e);
    }
    progress.end();
  }

  private static long bytes(MergePlan plan) {
    long bytes = 0;
    for (Change change : plan.changes()) {
      bytes +=
          switch (change) {
            case Change.Removal _ -> 0;
            case Change.Copy copy -> copy.entry().size();
            case Change.Write write -> write.text().length();
          };
    }
    return bytes;
  }

  private void copy(TreePatch patch, byte[] path, Change.Copy copy) throws IOException {
    SystemFiles.LinkedFile linked = theirs.linked(copy.path());
    byte[] first = linked == null ? null : written.putIfAbsent(linked, path);
    byte[] rewritten = theirs.rewritten(copy.entry());
    if (rewritten != null) {
      patch.write(path, copy.entry(), rewritten);
    } else if (first == null) {
      patch.write(path, copy.entry());
    } else {
      patch.link(path, first);
    }
  }
}
