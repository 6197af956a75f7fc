package io.intarsia.directory.files;

import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Takes snapshots of an open file for check-in, and rebases the file onto them. Thread-safe. */
public final class FileSnapshots {
  private final FileBytes file;
  private final FileStorage storage;
  private final OpenFiles files;

  FileSnapshots(FileBytes file, FileStorage storage, OpenFiles files) {
    this.file = file;
    this.storage = storage;
    this.files = files;
  }

  /** Turns the data so far into the backing content, and returns its number (0 if empty). */
  public long freeze() throws IOException {
    file.sync(); // most of the work, while others can still write
    storage.lock();
    try {
      if (storage.location().content() == 0 && file.size() > 0) {
        storage.makeWritable(); // it was only extended
      }
      if (storage.bytes() instanceof HostFile host) {
        host.sync();
        long number = storage.location().written();
        long data = HostFile.dataBytes(files.host().path(number));
        long id = files.names().newId();
        storage.move(
            new Node.Bytes(0, 0, id, file.size()),
            file.size(),
            new StoredContent(id, number, 0, "", file.size(), data));
      }
      return storage.location().content();
    } finally {
      storage.unlock();
    }
  }

  /**
   * The data of one instant.
   *
   * @param content 0 if the file was empty
   * @param sealed what was written on that content, or null
   */
  public record Cut(long content, @Nullable Sealed sealed) {}

  public Cut cut() throws IOException {
    storage.lock();
    try {
      long content = freeze();
      return new Cut(content, content == 0 || isStored() ? null : seal());
    } finally {
      storage.unlock();
    }
  }

  /** Whether the file is a content and nothing else. */
  public boolean isStored() throws IOException {
    OpenBytes open = storage.lock();
    try {
      if (open instanceof OverlayBytes overlay) {
        dropEmptyOverlay(overlay.disk());
      }
      return storage.bytes() instanceof ContentBytes
          && storage.location().contentBytes() == file.size()
          && (storage.location().content() == 0
              || files.contents().content(storage.location().content()).size() == file.size());
    } finally {
      storage.unlock();
    }
  }

  private void dropEmptyOverlay(LayeredDisk disk) throws IOException {
    LayerStack now = disk.seal();
    if (file.size() <= storage.location().contentBytes() && now.nextChanged(0) >= file.size()) {
      storage.move(
          new Node.Bytes(0, 0, storage.location().content(), file.size()), file.size(), null);
    }
  }

  /** A snapshot on top of the frozen content; null if the file no longer has that content. */
  public @Nullable Sealed seal() throws IOException {
    storage.lock();
    try {
      storage.makeWritable();
      return storage.bytes() instanceof OverlayBytes overlay
          ? Sealed.of(overlay.disk().seal(), file, storage.location().content(), files.pending())
          : null;
    } finally {
      storage.unlock();
    }
  }

  /** All data, from one moment; null if the file is larger than {@code maxBytes}. */
  public byte @Nullable [] readAll(int maxBytes) throws IOException {
    OpenBytes open = storage.lock();
    try {
      if (file.size() > maxBytes) {
        return null;
      }
      byte[] bytes = new byte[(int) file.size()];
      open.read(0, ByteBuffer.wrap(bytes));
      return bytes;
    } finally {
      storage.unlock();
    }
  }

  public boolean hasOverlay() {
    return storage.hasOverlay();
  }

  /** Whether this content backs the file. Snapshots on any other are no longer readable. */
  public boolean isBackedBy(long content) {
    return storage.place().content() == content;
  }

  /** Rebases the file onto the stored snapshot; returns false if it was emptied meanwhile. */
  public boolean rebase(Sealed sealed, StoredContent stored) throws IOException {
    OpenBytes open = storage.lock();
    try {
      if (!(open instanceof OverlayBytes overlay)
          || storage.location().content() != sealed.base()) {
        return false;
      }
      storage.setLocation(
          new Node.Bytes(
              storage.location().written(), sealed.stack().nextLayer(), stored.id(), stored.size()),
          file.size(),
          stored,
          Math.max(0, stored.dataBytes() - sealed.pendingBytes()));
      files.pending().stored(file.node(), sealed.nanos(), sealed.pendingBytes());
      files.names().sync(); // before the committed layers are deleted
      files.updateBase(file.node());
      overlay.disk().rebase(storage.content(), sealed.stack());
      return true;
    } finally {
      storage.unlock();
    }
  }
}
