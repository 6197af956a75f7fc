package io.intarsia.directory.files;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.StoredContent;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The contents that are being read, each opened once. Thread-safe. */
final class OpenContents {
  private final NodeContents contents;
  private final HostFiles host;
  private final StoredFiles stored;
  private final Map<Long, OpenContent> open = new HashMap<>();

  OpenContents(NodeContents contents, HostFiles host, StoredFiles stored) {
    this.contents = contents;
    this.host = host;
    this.stored = stored;
  }

  /** Opens the first {@code size} bytes of a content. */
  synchronized ByteSource open(long id, long size) throws IOException {
    OpenContent content = open.get(id);
    if (content == null) {
      StoredContent known = contents.content(id);
      content =
          new OpenContent(
              known.version() == 0
                  ? FileSource.open(host.path(known.written()))
                  : stored.open(known));
      open.put(id, content);
    }
    content.use(1);
    return new View(id, content, size);
  }

  /** Redirects the readers of a content to its stored version. */
  synchronized void moved(StoredContent version) throws IOException {
    OpenContent content = open.get(version.id());
    if (content != null) {
      content.moveTo(stored.open(version));
    }
  }

  private synchronized void close(long id, OpenContent content) throws IOException {
    if (content.use(-1) == 0) {
      open.remove(id);
      content.close();
    }
  }

  private final class View extends AbstractSource {
    private final long id;
    private final OpenContent content;
    private final AtomicBoolean closed = new AtomicBoolean();

    View(long id, OpenContent content, long size) {
      super("content " + id, size);
      this.id = id;
      this.content = content;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      Ranges.check(this, offset, length);
      content.read(offset, target, targetOffset, length);
    }

    @Override
    public long nextData(long offset) throws IOException {
      return Math.min(size, content.next(true, offset));
    }

    @Override
    public long nextHole(long offset) throws IOException {
      return Math.min(size, content.next(false, offset));
    }

    @Override
    public void close() throws IOException {
      if (!closed.getAndSet(true)) {
        OpenContents.this.close(id, content);
      }
    }
  }
}
