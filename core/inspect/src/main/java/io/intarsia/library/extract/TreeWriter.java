package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.Subdirectories;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Walks a stored tree without recursion and passes each entry to a target. Damaged entries are
 * reported and skipped.
 */
final class TreeWriter {
  private final ObjectSource objects;
  private final TreeTarget target;
  private final PlannedContents.Entries seen;
  private final ArrayDeque<Level> stack = new ArrayDeque<>();

  /** Passes each entry to {@code seen} before the target gets it. */
  TreeWriter(ObjectSource objects, TreeTarget target, PlannedContents.Entries seen) {
    this.seen = seen;
    this.objects = objects;
    this.target = target;
  }

  /** A directory whose files are written, and what is still to be done below it. */
  private record Level(MountedPath directory, Subdirectories subdirectories) {}

  /** Writes an entry, and all below it, into the current directory. */
  void write(MountedPath start) throws IOException {
    if (start.entry().type() != FileType.DIRECTORY) {
      writeFile(start.entry());
      return;
    }
    enter(start);
    finishLevels();
  }

  /** Writes what is in a directory into the current directory. */
  void writeContents(MountedPath directory) throws IOException {
    Subdirectories below = writeFiles(directory);
    for (MountedPath next = below.next(); next != null; next = below.next()) {
      write(next);
    }
  }

  private void finishLevels() throws IOException {
    while (!stack.isEmpty()) {
      Level level = stack.element();
      MountedPath next = level.subdirectories.next();
      if (next != null) {
        enter(next);
      } else {
        target.leave(level.directory.entry());
        stack.pop();
      }
    }
  }

  private void enter(MountedPath directory) throws IOException {
    seen.add(directory.entry());
    if (target.enter(directory.entry())) {
      stack.push(new Level(directory, writeFiles(directory)));
    }
  }

  /** Writes all but the subdirectories, and returns those. */
  private Subdirectories writeFiles(MountedPath directory) throws IOException {
    Subdirectories subdirectories = new Subdirectories(objects, directory);
    try {
      DirectoryObject.read(
          objects,
          directory.entry().requireDirectory(),
          entry -> {
            if (entry.type() == FileType.DIRECTORY) {
              subdirectories.add(entry);
            } else {
              writeFile(directory.child(entry).entry());
            }
          });
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      target.damagedDirectory();
    }
    return subdirectories;
  }

  private void writeFile(DirectoryEntry entry) throws IOException {
    seen.add(entry);
    try {
      target.write(entry);
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      target.damaged(entry);
    }
  }
}
