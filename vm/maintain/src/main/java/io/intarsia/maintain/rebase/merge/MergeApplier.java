package io.intarsia.maintain.rebase.merge;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkout.DataRuns;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.tree.FileTree;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.system.BadChangeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Applies a merge plan to a mounted system. */
public final class MergeApplier {
  private static final int CHUNK_BYTES = 1 << 20;

  private final SystemFiles theirs;

  /** The first path written for each hard-linked file of the new base. */
  private final Map<SystemFiles.LinkedFile, String> written = new HashMap<>();

  public MergeApplier(SystemFiles theirs) {
    this.theirs = theirs;
  }

  public void run(MergePlan plan, ImageFiles root, Progress progress) throws IOException {
    run(plan, root, true, progress);
  }

  /** The same, but leaves out the changes to paths that exist. */
  public void runWithoutReplacing(MergePlan plan, ImageFiles root, Progress progress)
      throws IOException {
    if (!plan.removals().isEmpty() || !plan.changes().isEmpty()) {
      run(plan, root, false, progress);
    }
  }

  private void run(MergePlan plan, ImageFiles root, boolean replaces, Progress progress)
      throws IOException {
    progress.begin("merging files", bytes(plan));
    theirs.prefetch(
        plan.changes().stream().filter(Change.Copy.class::isInstance).map(Change::path).toList());
    SystemPatch patch = new SystemPatch(root);
    try {
      for (Change.Removal removal : plan.removals()) {
        patch.remove(removal.path());
      }
      for (Change change : plan.changes()) {
        if (!replaces && !patch.isVacant(change.path())) {
          continue;
        }
        switch (change) {
          case Change.Removal _ -> patch.remove(change.path());
          case Change.Copy copy -> copy(patch, copy, progress);
          case Change.Write write ->
              write(
                  patch,
                  write.path(),
                  write.attributes(),
                  SystemFiles.bytes(write.text()),
                  progress);
        }
      }
    } catch (SystemCallException e) {
      if (e.is(SystemCallException.ENOSPC)) {
        throw new BadChangeException(
            e.getMessage() + "; the image was not changed. Make room with 'intarsia edit --grow'");
      }
      throw new LibraryException(e.getMessage() + "; the image was not changed", e);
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

  private void copy(SystemPatch patch, Change.Copy copy, Progress progress) throws IOException {
    DirectoryEntry entry = copy.entry();
    SystemFiles.LinkedFile linked = theirs.linked(copy.path());
    String first = linked == null ? null : written.putIfAbsent(linked, copy.path());
    byte[] rewritten = theirs.rewritten(entry);
    if (rewritten != null) {
      write(patch, copy.path(), entry, rewritten, progress);
    } else if (first == null) {
      patch.write(copy.path(), entry, entry.size(), file -> copyContent(entry, file, progress));
    } else {
      patch.link(copy.path(), first);
    }
  }

  private static void write(
      SystemPatch patch, String path, DirectoryEntry attributes, byte[] content, Progress progress)
      throws IOException {
    patch.write(path, attributes, content.length, file -> writeData(file, 0, content, progress));
  }

  private void copyContent(DirectoryEntry entry, ImageFile file, Progress progress)
      throws IOException {
    FileTree tree = theirs.tree();
    try (ByteSource stored = tree.open(tree.root().with(entry))) {
      for (long offset = 0; offset < stored.size(); ) {
        long data = stored.nextData(offset);
        progress.advance(data - offset);
        byte[] bytes = stored.read(data, (int) Math.min(CHUNK_BYTES, stored.size() - data));
        writeData(file, data, bytes, progress);
        offset = data + bytes.length;
      }
    }
  }

  /** Leaves blocks of zeros as holes. */
  private static void writeData(ImageFile file, long offset, byte[] bytes, Progress progress)
      throws IOException {
    DataRuns.visit(
        offset,
        bytes,
        0,
        bytes.length,
        (from, length) -> file.write(offset + from, bytes, from, length));
    progress.advance(bytes.length);
  }
}
