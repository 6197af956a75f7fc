package io.intarsia.library.extract;

import io.intarsia.bytes.BulkOutputStream;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes stored files and trees as tar entries, with the names that they would have in a directory.
 * A damaged multi-chunk file aborts the archive, because its size has already been written.
 */
record TarExtraction(ChunkReader reader, OutputStream out, Notes notes, Progress progress) {
  private static final byte[] NONE = {};

  private record Level(MountedPath directory, DirectoryCursor entries) {}

  /** Writes what a path leads to, and all below it. */
  void write(MountedPath start) throws IOException {
    boolean isRoot = start.shown().length == 1;
    byte[] parent = isRoot ? NONE : HostPath.parent(start.shown(), start.entry().name());
    LinkGroups links = LinkGroups.below(start, reader::readObject);
    MountNote.of(reader::readObject, start).forEach(note -> note.addTo(notes));
    ArrayDeque<Level> stack = new ArrayDeque<>();
    try (PlannedContents contents = new PlannedContents(reader, entries -> list(start, entries))) {
      for (MountedPath item = start; item != null; item = next(stack, notes)) {
        byte[] name = Arrays.copyOfRange(item.shown(), parent.length + 1, item.shown().length);
        if (item.entry().type() == FileType.DIRECTORY) {
          directory(item, name);
          enter(item, stack, notes);
        } else {
          contents.begin(item.entry());
          file(item, name, links, contents);
        }
      }
    }
  }

  /** Lists the entries in the order of the archive. */
  private void list(MountedPath start, PlannedContents.Entries entries) throws IOException {
    Notes ignored = new Notes();
    ArrayDeque<Level> stack = new ArrayDeque<>();
    for (MountedPath item = start; item != null; item = next(stack, ignored)) {
      entries.add(item.entry());
      if (item.entry().type() == FileType.DIRECTORY) {
        enter(item, stack, ignored);
      }
    }
  }

  private void directory(MountedPath item, byte[] name) throws IOException {
    byte[] named = name.length == 0 ? new byte[] {'.'} : name;
    byte[] withSlash = Arrays.copyOf(named, named.length + 1);
    withSlash[named.length] = '/';
    out.write(TarHeader.of(withSlash, item.entry(), NONE));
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
          notes.addMissing(
              "files were skipped because their names are invalid in a tar archive", below::shown);
        }
      } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
        notes.addDamaged(level.directory::shown);
      }
    }
    return null;
  }

  private void file(MountedPath item, byte[] name, LinkGroups links, PlannedContents contents)
      throws IOException {
    DirectoryEntry entry = item.entry();
    if (entry.type() == FileType.SOCKET) {
      notes.add("sockets were skipped", item::shown);
      return;
    }
    LinkGroups.Group group = links.of(item.shown());
    byte[] first = group == null ? null : group.pathOf(entry);
    if (first != null) {
      out.write(TarHeader.of(name, entry, first));
      return;
    }
    if (entry.type() != FileType.FILE) {
      out.write(TarHeader.of(name, entry, NONE));
    } else if (!data(item, name, contents)) {
      return;
    }
    if (group != null) {
      group.written(name, entry);
    }
  }

  /** Writes a regular file; false if its data is unavailable. */
  private boolean data(MountedPath item, byte[] name, PlannedContents contents) throws IOException {
    DirectoryEntry entry = item.entry();
    if (entry.content().kind() == ContentId.Kind.UNKNOWN) {
      notes.addMissing(
          "files were skipped because their data is unavailable ('intarsia cat' shows the reason)",
          item::shown);
      return false;
    }
    Data data = new Data(TarHeader.of(name, entry, NONE));
    try {
      contents.visit(entry, ContentBytes.writingTo(data));
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      if (data.begun) {
        throw e;
      }
      notes.addDamaged(item::shown);
      return false;
    }
    data.finish();
    return true;
  }

  /** Writes a file's data, preceded by its header. */
  private final class Data extends BulkOutputStream {
    private final byte[] header;
    private boolean begun;
    private long written;

    Data(byte[] header) {
      this.header = header;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      begin();
      out.write(bytes, offset, length);
      written += length;
      progress.advance(length);
    }

    private void begin() throws IOException {
      if (!begun) {
        begun = true;
        out.write(header);
      }
    }

    void finish() throws IOException {
      begin();
      out.write(new byte[(int) (-written & (TarHeader.BLOCK - 1))]);
    }
  }
}
