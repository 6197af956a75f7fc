package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.StoredContent;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Fills an open file by sharing a content instead of copying it. Thread-safe. */
public final class FileClones {
  private final FileBytes file;
  private final FileStorage storage;
  private final Written written;
  private final OpenContents contents;

  FileClones(FileBytes file, FileStorage storage, Written written, OpenContents contents) {
    this.file = file;
    this.storage = storage;
    this.written = written;
    this.contents = contents;
  }

  /** Shares another file's content for a range at the same offset; false if it must be copied. */
  public boolean adopt(FileBytes other, long offset, long end) throws IOException {
    Node.Bytes given = other.clones().shared();
    if (given == null) {
      return false;
    }
    OpenBytes open = storage.lock();
    try {
      boolean isEmpty = file.size() == 0 && open instanceof ContentBytes;
      boolean continues =
          storage.location().content() == given.content() && storage.location().written() == 0;
      if ((!isEmpty && !continues) || file.size() > offset) {
        return false;
      }
      long known = Math.min(end, given.contentBytes());
      long from = isEmpty ? 0 : storage.location().contentBytes();
      try (ByteSource whole = contents.open(given.content(), given.contentBytes())) {
        if (from < offset && whole.nextData(from) < Math.min(offset, known)) {
          return false; // it has more than the range
        }
      }
      storage.move(new Node.Bytes(0, 0, given.content(), known), end, null);
      written.upTo(end);
      return true;
    } finally {
      storage.unlock();
    }
  }

  /** Initializes an empty file from a content; returns false if it is not empty. */
  public boolean begin(StoredContent stored) throws IOException {
    OpenBytes open = storage.lock();
    try {
      if (file.size() != 0 || !(open instanceof ContentBytes)) {
        return false;
      }
      storage.move(new Node.Bytes(0, 0, stored.id(), stored.size()), stored.size(), stored);
      written.upTo(stored.size());
      return true;
    } finally {
      storage.unlock();
    }
  }

  /** The location of the data, if other files can share it. */
  private Node.@Nullable Bytes shared() throws IOException {
    if (file.size() >= NodeContents.MIN_STORED_BYTES) {
      file.snapshots().freeze();
    }
    storage.lockShared();
    try {
      return storage.location().written() == 0 && storage.location().content() != 0
          ? storage.location()
          : null;
    } finally {
      storage.unlockShared();
    }
  }
}
