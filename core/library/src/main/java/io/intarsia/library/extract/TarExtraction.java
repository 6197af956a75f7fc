package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.Paths;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Writes files and trees of a stored version as entries of a tar archive, under the names that they
 * would have in a directory. A file of several chunks that is damaged ends the archive: its size
 * stands before its data.
 */
final class TarExtraction {
  private static final byte[] NONE = {};

  private final ChunkReader reader;
  private final OutputStream out;
  private final Progress progress;
  private final Notes notes;

  /** What is to be written still. */
  private record Item(byte[] path, DirectoryEntry entry) {}

  TarExtraction(ChunkReader reader, OutputStream out, Notes notes, Progress progress) {
    this.reader = reader;
    this.out = out;
    this.notes = notes;
    this.progress = progress;
  }

  /** Writes what a path leads to, and all below it. */
  void write(TreePath start, FileSystemManifest fs) throws IOException {
    boolean isRoot = start.entry().name().length == 0;
    byte[] parent = isRoot ? NONE : HostPath.parent(start.path(), start.entry().name());
    LinkGroups links = LinkGroups.below(isRoot ? NONE : start.path(), reader::readObject, fs);
    ArrayDeque<Item> todo = new ArrayDeque<>();
    todo.push(new Item(start.path(), start.entry()));
    while (!todo.isEmpty()) {
      Item item = todo.pop();
      byte[] name = Arrays.copyOfRange(item.path, parent.length + 1, item.path.length);
      if (item.entry.type() == FileType.DIRECTORY) {
        directory(item, name, todo);
      } else {
        file(item, name, links);
      }
    }
  }

  private void directory(Item item, byte[] name, ArrayDeque<Item> todo) throws IOException {
    byte[] named = name.length == 0 ? new byte[] {'.'} : name;
    byte[] withSlash = Arrays.copyOf(named, named.length + 1);
    withSlash[named.length] = '/';
    out.write(TarHeader.of(withSlash, item.entry, NONE));
    ArrayDeque<Item> children = new ArrayDeque<>();
    try {
      DirectoryObject.read(
          reader::readObject,
          item.entry.requireDirectory(),
          child -> {
            byte[] path = Paths.child(item.path, child.name());
            if (HostPath.isName(child.name())) {
              children.push(new Item(path, child));
            } else {
              notes.addMissing(
                  "files were skipped because their names are invalid in a tar archive",
                  () -> path);
            }
          });
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      notes.addDamaged(() -> item.path);
    }
    children.forEach(todo::push); // the last name first, so that the first is written next
  }

  private void file(Item item, byte[] name, LinkGroups links) throws IOException {
    DirectoryEntry entry = item.entry;
    if (entry.type() == FileType.SOCKET) {
      notes.add("sockets were skipped", () -> item.path);
      return;
    }
    LinkGroups.Group group = links.of(item.path);
    byte[] first = group == null ? null : group.pathOf(entry);
    if (first != null) {
      out.write(TarHeader.of(name, entry, first));
      return;
    }
    if (entry.type() != FileType.FILE) {
      out.write(TarHeader.of(name, entry, NONE));
    } else if (!data(item, name)) {
      return;
    }
    if (group != null) {
      group.written(name, entry);
    }
  }

  /** Writes a regular file; false when its data cannot be had. */
  private boolean data(Item item, byte[] name) throws IOException {
    DirectoryEntry entry = item.entry;
    if (entry.content().kind() == ContentId.Kind.UNKNOWN) {
      notes.addMissing(
          "files were skipped because their data is unavailable ('intarsia cat' shows the reason)",
          () -> item.path);
      return false;
    }
    Data data = new Data(TarHeader.of(name, entry, NONE));
    try {
      ContentBytes.visit(reader, entry.content(), data);
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      if (data.begun) {
        throw e;
      }
      notes.addDamaged(() -> item.path);
      return false;
    }
    data.finish();
    return true;
  }

  /** The data of a file, with its header before the first of them. */
  private final class Data implements ContentBytes.Visitor {
    private static final int ZEROS = 1 << 16;

    private final byte[] header;
    private boolean begun;
    private long written;

    Data(byte[] header) {
      this.header = header;
    }

    @Override
    public void bytes(byte[] bytes) throws IOException {
      begin();
      out.write(bytes);
      written += bytes.length;
      progress.advance(bytes.length);
    }

    @Override
    public void zeros(long length) throws IOException {
      begin();
      byte[] zeros = new byte[(int) Math.min(ZEROS, length)];
      for (long left = length; left > 0; left -= zeros.length) {
        out.write(zeros, 0, (int) Math.min(zeros.length, left));
      }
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
