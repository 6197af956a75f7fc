package io.intarsia.maintain.rebase;

import io.intarsia.library.extract.TreePatch;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Makes the changes of a merge in a mounted system. */
final class MergeApplication {
  private final SystemFiles theirs;

  /** The first path written for each hard-linked file of the new base. */
  private final Map<SystemFiles.LinkedFile, byte[]> written = new HashMap<>();

  MergeApplication(SystemFiles theirs) {
    this.theirs = theirs;
  }

  void run(MergePlan plan, Path root, Progress progress) throws IOException {
    progress.begin("merging files", bytes(plan));
    try (TreePatch patch = theirs.tree().patch(root, progress)) {
      for (Change.Removal removal : plan.removals()) {
        patch.remove(SystemFiles.bytes(removal.path()));
      }
      for (Change change : plan.changes()) {
        byte[] path = SystemFiles.bytes(change.path());
        switch (change) {
          case Change.Removal _ -> patch.remove(path);
          case Change.Taking taking -> take(patch, path, taking);
          case Change.Writing writing ->
              patch.write(path, writing.attributes(), SystemFiles.bytes(writing.text()));
        }
      }
    }
    progress.end();
  }

  private static long bytes(MergePlan plan) {
    long bytes = 0;
    for (Change change : plan.changes()) {
      bytes +=
          switch (change) {
            case Change.Removal _ -> 0;
            case Change.Taking taking -> taking.entry().size();
            case Change.Writing writing -> writing.text().length();
          };
    }
    return bytes;
  }

  private void take(TreePatch patch, byte[] path, Change.Taking taking) throws IOException {
    SystemFiles.LinkedFile linked = theirs.linked(taking.path());
    byte[] first = linked == null ? null : written.putIfAbsent(linked, path);
    if (first == null) {
      patch.write(path, taking.entry());
    } else {
      patch.link(path, first);
    }
  }
}
