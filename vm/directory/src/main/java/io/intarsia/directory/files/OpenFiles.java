package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The files that are open; users of one file share its bytes. Thread-safe. */
public final class OpenFiles implements Closeable {
  private final Names names;
  private final NodeContents contents;
  private final HostFiles host;
  private final OpenContents open;
  private final Map<Long, Shared> files = new HashMap<>();
  private final PendingWrites pending;
  private final Object closing = new Object();
  private final Object updatingBase = new Object();

  private static final class Shared {
    final FileBytes bytes;
    int users = 1;

    Shared(FileBytes bytes) {
      this.bytes = bytes;
    }
  }

  public OpenFiles(Names names, HostFiles host, StoredFiles stored, PendingWrites pending) {
    this.names = names;
    this.contents = new NodeContents(names);
    this.host = host;
    this.open = new OpenContents(contents, host, stored);
    this.pending = pending;
  }

  public PendingWrites pending() {
    return pending;
  }

  public Names names() {
    return names;
  }

  public NodeContents contents() {
    return contents;
  }

  public HostFiles host() {
    return host;
  }

  OpenContents open() {
    return open;
  }

  /** Opens the bytes of a node; each user closes them by {@link #close(FileBytes)}. */
  public synchronized FileBytes open(long node) throws IOException {
    Shared known = files.get(node);
    if (known != null) {
      known.users++;
      return known.bytes;
    }
    FileBytes opened = new FileBytes(names.node(node), this);
    files.put(node, new Shared(opened));
    return opened;
  }

  /** Opens once more each file that is in use and has a name. */
  public synchronized List<FileBytes> openAllInUse() throws IOException {
    List<Shared> used = new ArrayList<>();
    for (Shared shared : files.values()) {
      if (shared.users > 0 && names.node(shared.bytes.node()).links() > 0) {
        used.add(shared);
      }
    }
    used.forEach(shared -> shared.users++);
    return used.stream().map(shared -> shared.bytes).toList();
  }

  /** The bytes of a node if they are open, or null. */
  public synchronized @Nullable FileBytes known(long node) {
    Shared known = files.get(node);
    return known == null ? null : known.bytes;
  }

  /** How often a file is open. */
  public synchronized int users(long node) {
    Shared known = files.get(node);
    return known == null ? 0 : known.users;
  }

  /**
   * Ends one use; the last deletes an unlinked file. Slow syncs are left to {@link #closeUnused}.
   */
  public synchronized void close(FileBytes bytes) throws IOException {
    Shared shared = files.get(bytes.node());
    if (shared != null && --shared.users == 0 && !bytes.storage().hasOverlay()) {
      end(bytes);
    }
  }

  /** If this fails, for example on a full disk, the file stays open with its cached attributes. */
  private void end(FileBytes bytes) throws IOException {
    bytes.flushAttributes();
    bytes.storage().close();
    files.remove(bytes.node());
    if (bytes.size() < NodeContents.MIN_STORED_BYTES && bytes.storage().location().content() == 0) {
      pending.remove(bytes.node());
    }
    Node node = names.node(bytes.node());
    if (node.links() == 0) {
      forget(node);
    }
  }

  /** Closes the files that have no users any more. */
  public void closeUnused() throws IOException {
    synchronized (closing) { // a sync would reopen a file that another thread has just closed
      syncAndCloseUnused();
    }
  }

  private void syncAndCloseUnused() throws IOException {
    List<FileBytes> unused;
    synchronized (this) {
      unused =
          files.values().stream()
              .filter(shared -> shared.users == 0)
              .map(shared -> shared.bytes)
              .toList();
    }
    for (FileBytes bytes : unused) {
      bytes.sync();
      synchronized (this) {
        Shared shared = files.get(bytes.node());
        if (shared != null && shared.users == 0) {
          end(shared.bytes);
        }
      }
    }
  }

  /** Deletes an unlinked node, given its state before unlinking, unless it is open. */
  public synchronized void unlinked(Node node) throws IOException {
    if ((node.links() == 1 || node.isDirectory()) && !files.containsKey(node.id())) {
      Node left = names.find(node.id());
      if (left != null) { // else its last user closed it just now
        forget(left);
      }
    }
  }

  private void forget(Node node) throws IOException {
    contents.forget(node);
    pending.remove(node.id());
  }

  /**
   * The allocated size to report. Small holes in stored files count as data, because cp asks for a
   * server-side copy only if it sees no holes.
   */
  public long usedBytes(Node node, long size) throws IOException {
    FileBytes known = known(node.id());
    Node.Bytes place = known == null ? node.bytes() : known.storage().place();
    if (place.content() == 0) {
      return place.written() == 0 ? 0 : host.dataBytes(place.written(), size);
    }
    long overlayBytes = place.written() == 0 ? 0 : Math.max(1, pending.bytes(node.id()));
    long data = Math.min(size, contents.content(place.content()).dataBytes() + overlayBytes);
    return data >= size / 2 ? size : data;
  }

  /** Opens a content by itself. */
  public ByteSource read(StoredContent content) throws IOException {
    return open.open(content.id(), content.size());
  }

  /** Records that the content in host file number {@code written} is now in the library. */
  public void stored(StoredContent content, long written) throws IOException {
    if (contents.stored(content, written)) {
      open.moved(content);
      for (Node node : new NodeQueries(names).backedBy(content.id())) {
        updateBase(node.id());
      }
    }
  }

  /** Brings a file's {@link OverlayBase} up to date, if it has an overlay. */
  public void updateBase(long node) {
    synchronized (updatingBase) {
      try {
        Node.Bytes bytes = names.node(node).bytes();
        if (bytes.written() != 0 && bytes.content() != 0) {
          StoredContent content = contents.content(bytes.content()).withId(0);
          OverlayBase base =
              new OverlayBase(node, bytes.firstLayer(), bytes.contentBytes(), content);
          Path overlay = host.path(bytes.written());
          if (!base.equals(OverlayBase.read(overlay))) {
            base.write(overlay);
          }
        }
      } catch (IOException e) {
        DebugLog.ignored("cannot describe the base of an overlay", e);
      }
    }
  }

  /** Writes the cached attributes of open files to the database. */
  public void flushAttributes() throws IOException {
    List<FileBytes> all;
    synchronized (this) {
      all = files.values().stream().map(shared -> shared.bytes).toList();
    }
    for (FileBytes each : all) {
      each.flushAttributes();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    IOException failure = null;
    for (Shared shared : files.values()) {
      try (Closeable _ = shared.bytes.storage()::close) {
        shared.bytes.flushAttributes();
      } catch (IOException e) {
        failure = e;
      }
    }
    files.clear();
    if (failure != null) {
      throw failure;
    }
    names.sync();
  }
}
