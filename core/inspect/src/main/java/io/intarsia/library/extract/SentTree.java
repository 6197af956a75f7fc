package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.Paths;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends a file or tree to a machine that extracts it there ({@link ReceivedTree}). Unlike a tar
 * archive, the stream continues after a damaged file, and holes stay holes.
 *
 * <pre>
 * stream   start entry, path, root (1 byte), names that the directory is to hold (count, names), parts
 * part     'D' entry   a directory, which the parts up to its 'U' are in
 *          'F' entry   all else; a readable regular file is followed by its data
 *          'L' path entry   a hard link to the file sent under that path
 *          'X'         files may be missing in this directory
 *          'E'         the end
 *          'M' path reason failure   a {@link MountNote}; after 'E'
 * data     pieces: length > 0 and bytes, or -1 and a hole's length; 0 at the end, -2 for damage
 * </pre>
 */
public final class SentTree implements TreeTarget {
  static final int DIRECTORY = 'D';
  static final int UP = 'U';
  static final int FILE = 'F';
  static final int LINK = 'L';
  static final int INCOMPLETE = 'X';
  static final int END = 'E';
  static final int MOUNT_NOTE = 'M';

  static final int DATA_END = 0;
  static final int HOLE = -1;
  static final int DAMAGE = -2;

  private static final int BUFFER_BYTES = 1 << 17;

  private final StoredOrigin origin;
  private final LinkGroups links;
  private final DataOutputStream out;
  private final Progress progress;

  /** The path of the current directory, up to each of its slashes. */
  private final List<byte[]> paths = new ArrayList<>();

  private SentTree(StoredOrigin origin, DataOutputStream out, Progress progress)
      throws IOException {
    this.origin = origin;
    this.links = origin.links();
    this.out = out;
    this.progress = progress;
    paths.add(origin.prefix());
  }

  /** Sends a file or tree; throws before sending anything if the path to it is damaged. */
  public static void send(
      Workspace workspace, PathReference path, OutputStream target, Progress progress)
      throws IOException {
    StoredOrigin.read(workspace, path, origin -> send(origin, target, progress));
  }

  static void send(StoredOrigin origin, OutputStream target, Progress progress) throws IOException {
    DirectoryEntry start = origin.start();
    progress.begin("extracting", start.type() == FileType.FILE ? start.size() : -1);
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target, BUFFER_BYTES));
    EntryStream.write(out, start);
    EntryStream.writeBytes(out, origin.path());
    out.writeBoolean(origin.isRoot());
    int[] count = {0};
    origin.visitNames(_ -> count[0]++);
    out.writeInt(count[0]);
    origin.visitNames(name -> EntryStream.writeBytes(out, name));
    origin.walk(new SentTree(origin, out, progress));
    out.writeByte(END);
    for (MountNote note : origin.mountNotes()) {
      out.writeByte(MOUNT_NOTE);
      EntryStream.writeBytes(out, note.path());
      EntryStream.writeBytes(out, note.reason().getBytes(StandardCharsets.UTF_8));
      out.writeBoolean(note.isFailure());
    }
    out.flush();
    progress.end();
  }

  private byte[] path(DirectoryEntry entry) {
    return Paths.child(paths.getLast(), entry.name());
  }

  @Override
  public boolean enter(DirectoryEntry directory) throws IOException {
    out.writeByte(DIRECTORY);
    EntryStream.write(out, directory);
    paths.add(path(directory));
    return true;
  }

  @Override
  public void leave(DirectoryEntry directory) throws IOException {
    out.writeByte(UP);
    paths.removeLast();
  }

  @Override
  public void write(DirectoryEntry entry) throws IOException {
    byte[] path = links.isEmpty() ? new byte[0] : path(entry);
    LinkGroups.Group group = links.isEmpty() ? null : links.of(path);
    byte[] first = group == null ? null : group.pathOf(entry);
    if (first != null) {
      out.writeByte(LINK);
      EntryStream.writeBytes(out, first);
      EntryStream.write(out, entry);
      return;
    }
    out.writeByte(FILE);
    EntryStream.write(out, entry);
    if (entry.type() == FileType.FILE && entry.content().kind() != ContentId.Kind.UNKNOWN) {
      data(entry);
    }
    if (group != null) {
      group.written(path, entry);
    }
  }

  private void data(DirectoryEntry entry) throws IOException {
    try {
      origin.visitContent(entry, new Data());
      out.writeInt(DATA_END);
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      out.writeInt(DAMAGE);
      throw e;
    }
  }

  private final class Data implements ContentBytes.Visitor {
    @Override
    public void bytes(byte[] bytes) throws IOException {
      if (bytes.length > 0) {
        out.writeInt(bytes.length);
        out.write(bytes);
        progress.advance(bytes.length);
      }
    }

    @Override
    public void zeros(long length) throws IOException {
      out.writeInt(HOLE);
      out.writeLong(length);
      progress.advance(length);
    }
  }

  @Override
  public void damaged(DirectoryEntry entry) {
    // Its data has already been terminated with DAMAGE.
  }

  @Override
  public void damagedDirectory() throws IOException {
    out.writeByte(INCOMPLETE);
  }
}
