package io.intarsia.library.extract;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.view.MountedPath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Turns stored files and trees into tar members, with the names that they would have in a
 * directory. An archive and its preview are two targets of this walk, so they agree.
 */
record TarExtraction(ChunkReader reader, Notes notes) {
  private static final byte[] NONE = {};

  private record Level(MountedPath directory, DirectoryCursor entries) {}

  /** Receives the members in order. */
  interface Target {
    /** Announces each entry but directories, even if it is then omitted. */
    default void begin(DirectoryEntry entry) {}

    /** A member without data. */
    void header(byte[] header) throws IOException;

    /** A member with these ranges of a file; false if it was omitted because it is damaged. */
    boolean file(byte[] header, DirectoryEntry entry, RangeList data) throws IOException;
  }

  /** Writes what a path leads to, and all below it. */
  void write(MountedPath start, Target target) throws IOException {
    boolean isRoot = start.shown().length == 1;
    byte[] parent = isRoot ? NONE : HostPath.parent(start.shown(), start.entry().name());
    LinkGroups links = LinkGroups.below(start, reader::readObject);
    ArrayDeque<Level> stack = new ArrayDeque<>();
    for (MountedPath item = start; item != null; item = next(stack, notes)) {
      byte[] name = Arrays.copyOfRange(item.shown(), parent.length + 1, item.shown().length);
      if (item.entry().type() == FileType.DIRECTORY) {
        target.header(directoryHeader(item, name));
        enter(item, stack, notes);
      } else {
        target.begin(item.entry());
        file(item, name, links, target);
      }
    }
  }

  /** Lists the entries in the order of the archive. */
  void list(MountedPath start, PlannedContents.Entries entries) throws IOException {
    Notes ignored = new Notes();
    ArrayDeque<Level> stack = new ArrayDeque<>();
    for (MountedPath item = start; item != null; item = next(stack, ignored)) {
      entries.add(item.entry());
      if (item.entry().type() == FileType.DIRECTORY) {
        enter(item, stack, ignored);
      }
    }
  }

  private static byte[] directoryHeader(MountedPath item, byte[] name) {
    byte[] named = name.length == 0 ? new byte[] {'.'} : name;
    byte[] withSlash = Arrays.copyOf(named, named.length + 1);
    withSlash[named.length] = '/';
    return TarHeader.of(withSlash, item.entry(), NONE);
  }

  private void enter(MountedPath item, ArrayDeque<Level> stack, Notes notes) throws IOException {
    try {
      stack.push(
          new Level(
              item, new DirectoryCursor(reader::readObject, item.entry().requireDirectory())));
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      notes.addDamaged(item::shown);
    }
  }

  /** The next entry of the innermost directory that has one left. */
  private static @Nullable MountedPath next(ArrayDeque<Level> stack, Notes notes)
      throws IOException {
    for (; !stack.isEmpty(); stack.pop()) {
      Level level = stack.element();
      try {
        for (DirectoryEntry child = level.entries.next();
            child != null;
            child = level.entries.next()) {
          MountedPath below = level.directory.child(child);
          if (EntryNames.isValid(child.name())) {
            return below;
          }
          notes.addOmitted(Omission.INVALID_NAME, below::shown);
        }
      } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
        notes.addDamaged(level.directory::shown);
      }
    }
    return null;
  }

  private void file(MountedPath item, byte[] name, LinkGroups links, Target target)
      throws IOException {
    DirectoryEntry entry = item.entry();
    if (entry.type() == FileType.SOCKET) {
      notes.add("sockets were skipped", item::shown);
      return;
    }
    Omission omission = Omission.of(entry);
    if (omission != null) {
      notes.addOmitted(omission, item::shown);
      return;
    }
    LinkGroups.Group group = links.of(item.shown());
    byte[] first = group == null ? null : group.pathOf(entry);
    if (first != null) {
      target.header(TarHeader.of(name, entry, first));
      return;
    }
    if (entry.type() != FileType.FILE) {
      target.header(TarHeader.of(name, entry, NONE));
    } else if (!data(entry, name, target)) {
      notes.addDamaged(item::shown);
      return;
    }
    if (group != null) {
      group.written(name, entry);
    }
  }

  /** Writes a regular file; false if it is damaged. */
  private boolean data(DirectoryEntry entry, byte[] name, Target target) throws IOException {
    SparseMap sparse;
    try {
      sparse = SparseMap.of(reader::readObject, entry);
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      return false;
    }
    return sparse == null
        ? target.file(TarHeader.of(name, entry, NONE), entry, RangeList.of(0, entry.size()))
        : target.file(TarHeader.ofSparse(name, entry, sparse), entry, sparse.data());
  }
}
