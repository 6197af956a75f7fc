package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.store.error.InvalidObjectException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A file or tree received from another host ({@link SentTree}). It is extracted under the same
 * safety rules as files from a local store.
 */
public final class ReceivedTree implements TreeOrigin {
  /** The largest chunk of a store. */
  private static final int MAX_BYTES = 4 << 20;

  private static final int MAX_NAMES = 100_000_000;

  private static final int MAX_MOUNT_NOTES = 2000;

  private final DataInputStream in;
  private final DirectoryEntry start;
  private final byte[] path;
  private final boolean isRoot;
  private final int nameCount;

  /** Whether data of the file that came last are still to be read. */
  private boolean dataLeft;

  private ReceivedTree(InputStream stream) throws IOException {
    in = new DataInputStream(stream);
    start = EntryStream.read(in);
    path = EntryStream.requireBytes(in);
    isRoot = in.readBoolean();
    nameCount = EntryStream.bounded(in.readInt(), MAX_NAMES);
    if (path.length == 0 || path[0] != '/' || (!isRoot && path.length <= start.name().length)) {
      throw EntryStream.malformed();
    }
  }

  /** Extracts into a local directory, never outside it; returns what could not be preserved. */
  public static ExtractResult extract(InputStream stream, Path directory, Progress progress)
      throws IOException {
    return new Extraction(directory, progress).run(new ReceivedTree(stream));
  }

  @Override
  public DirectoryEntry start() {
    return start;
  }

  @Override
  public byte[] path() {
    return path;
  }

  @Override
  public boolean isRoot() {
    return isRoot;
  }

  /** Consumes the names, so it must be called once, before {@link #write}. */
  @Override
  public void visitNames(NameVisitor visitor) throws IOException {
    for (int i = 0; i < nameCount; i++) {
      visitor.name(EntryStream.requireBytes(in));
    }
  }

  /** Empty, since each received name identifies its own hard link. */
  @Override
  public LinkGroups links() {
    return new LinkGroups();
  }

  @Override
  public void visitContent(DirectoryEntry file, ContentBytes.Visitor visitor) throws IOException {
    while (dataLeft) {
      int length = in.readInt();
      switch (length) {
        case SentTree.DATA_END -> dataLeft = false;
        case SentTree.HOLE -> visitor.zeros(in.readLong());
        case SentTree.DAMAGE -> {
          dataLeft = false;
          throw new InvalidObjectException("part of the file is missing or damaged on the server");
        }
        default -> {
          byte[] bytes = in.readNBytes(EntryStream.bounded(length, MAX_BYTES));
          if (bytes.length < length) {
            throw EntryStream.malformed();
          }
          visitor.bytes(bytes);
        }
      }
    }
  }

  @Override
  public void write(HostTree target) throws IOException {
    Deque<DirectoryEntry> entered = new ArrayDeque<>();
    int skippedDepth = 0; // the nesting depth below a skipped directory
    for (int part = in.readByte(); part != SentTree.END; part = in.readByte()) {
      switch (part) {
        case SentTree.DIRECTORY -> {
          DirectoryEntry directory = EntryStream.read(in);
          if (skippedDepth > 0 || !target.enter(directory)) {
            skippedDepth++;
          } else {
            entered.push(directory);
          }
        }
        case SentTree.UP -> {
          if (skippedDepth > 0) {
            skippedDepth--;
          } else if (entered.isEmpty()) {
            throw EntryStream.malformed();
          } else {
            target.leave(entered.pop());
          }
        }
        case SentTree.FILE -> file(EntryStream.read(in), skippedDepth > 0, target);
        case SentTree.LINK -> {
          byte[] first = EntryStream.requireBytes(in);
          DirectoryEntry entry = EntryStream.read(in);
          if (skippedDepth == 0) {
            target.link(first, entry);
          }
        }
        case SentTree.INCOMPLETE -> target.damagedDirectory();
        default -> throw EntryStream.malformed();
      }
    }
    if (!entered.isEmpty()) {
      throw EntryStream.malformed();
    }
  }

  @Override
  public List<MountNote> mountNotes() throws IOException {
    List<MountNote> notes = new ArrayList<>();
    while (in.read() == SentTree.MOUNT_NOTE) {
      EntryStream.bounded(notes.size(), MAX_MOUNT_NOTES);
      byte[] point = EntryStream.requireBytes(in);
      String reason = new String(EntryStream.requireBytes(in), StandardCharsets.UTF_8);
      notes.add(new MountNote(point, reason, in.readBoolean()));
    }
    return notes;
  }

  private void file(DirectoryEntry entry, boolean isSkipped, HostTree target) throws IOException {
    if (entry.type() == FileType.DIRECTORY) {
      throw EntryStream.malformed();
    }
    dataLeft = entry.type() == FileType.FILE && entry.content().kind() != ContentId.Kind.UNKNOWN;
    try {
      if (!isSkipped) {
        target.write(entry);
      }
      skipData(entry);
    } catch (InvalidObjectException e) {
      if (!isSkipped) {
        target.damaged(entry);
      }
    }
  }

  /** Skips the rest of a file that could not be written. */
  private void skipData(DirectoryEntry entry) throws IOException {
    visitContent(
        entry,
        new ContentBytes.Visitor() {
          @Override
          public void bytes(byte[] bytes) {}

          @Override
          public void zeros(long length) {}
        });
  }
}
