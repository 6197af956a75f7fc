package io.intarsia.directory.names;

import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks where the data of each file is stored. Thread-safe. */
public final class NodeContents {
  /** Smaller files stay on the host: a version for each would cost more than it saves. */
  public static final long MIN_STORED_BYTES = 1 << 20;

  /** The SQL condition for files with data that is yet to be stored. */
  static final String LARGE = "written <> 0 AND size >= " + MIN_STORED_BYTES;

  private final Names names;
  private final Sql sql;
  private final UnusedData unused;

  public NodeContents(Names names) {
    this.names = names;
    this.sql = names.sql();
    this.unused = new UnusedData(names);
  }

  /**
   * Records a file's size and modification time. A small file's first write needs no transaction:
   * after a crash, both are recovered from its host file.
   */
  public void written(long node, long size, long modified) throws IOException {
    names.locked(() -> {
      if (size < MIN_STORED_BYTES) {
        names
            .markChanged(); // a checkpoint has the writes to a large file only once they are stored
      }
      Node file = names.find(node);
      boolean isOnHost = file != null && file.bytes().written() != 0 && file.bytes().content() == 0;
      if (file != null && isOnHost && file.size() == 0 && size > 0 && size < MIN_STORED_BYTES) {
        names.nodes().writeLater(file.modified(modified, size, file.links()));
        return node;
      }
      return names.changeQuietly(() -> names.nodes().written(node, size, modified));
    });
  }

  /** Records a size that needs no change in the location of the data. */
  public void resized(long node, long size, long modified) throws IOException {
    names.change(() -> names.nodes().written(node, size, modified));
  }

  /**
   * Relocates a file's data, onto {@code newContent} if given. What it leaves becomes unused.
   *
   * @param sharedBytes how much of the old content the new one still has
   */
  public void place(
      long node, long size, Node.Bytes bytes, @Nullable StoredContent newContent, long sharedBytes)
      throws IOException {
    names.change(() -> {
      Node.Bytes before = names.node(node).bytes();
      sql.update(
          "UPDATE node SET size = ?, written = ?, first_layer = ?, content = ?, content_bytes = ?"
              + " WHERE id = ?",
          size,
          bytes.written(),
          bytes.firstLayer(),
          bytes.content(),
          bytes.contentBytes(),
          node);
      unused.insertFile(before.written());
      unused.deleteFile(bytes.written());
      release(before.content(), sharedBytes);
      if (newContent != null) {
        add(newContent);
      }
      return node;
    });
  }

  /** Backs a file with the start of a content, of this database or another, under an overlay. */
  public void placeOn(
      long node, long size, StoredContent content, long contentBytes, long overlay, int firstLayer)
      throws IOException {
    StoredContent known = find(content);
    StoredContent own = known == null ? content.withId(names.newId()) : known;
    Node.Bytes bytes = new Node.Bytes(overlay, firstLayer, own.id(), contentBytes);
    place(node, size, bytes, known == null ? own : null, 0);
  }

  /** The content in use that has the same version or host file, or null. */
  public @Nullable StoredContent find(StoredContent other) throws IOException {
    List<StoredContent> same =
        contents(
            "WHERE written = ? AND version = ? AND manifest = ?",
            other.written(),
            other.version(),
            other.manifest());
    return same.isEmpty() ? null : same.getFirst();
  }

  /** Deletes an unlinked node. Its data becomes unused. */
  public void forget(Node node) throws IOException {
    names.change(() -> {
      sql.update("DELETE FROM node WHERE id = ?", node.id());
      sql.update("DELETE FROM attribute WHERE node = ?", node.id());
      unused.insertFile(node.bytes().written());
      release(node.bytes().content(), 0);
      return node;
    });
  }

  /** Deletes a content if no file uses it any more. */
  private void release(long id, long sharedBytes) throws IOException {
    if (id == 0
        || sql.number("SELECT id FROM node WHERE content <> 0 AND content = ? LIMIT 1", id) != 0) {
      return;
    }
    StoredContent content = content(id);
    sql.update("DELETE FROM content WHERE id = ?", id);
    unused.insertFile(content.written());
    if (content.version() != 0) {
      unused.insertVersion(
          content.version(), content.manifest(), content.dataBytes() - sharedBytes);
    }
  }

  private void add(StoredContent content) throws IOException {
    sql.update(
        "INSERT INTO content VALUES (?, ?, ?, ?, ?, ?)",
        content.id(),
        content.written(),
        content.version(),
        content.manifest(),
        content.size(),
        content.dataBytes());
    unused.adopt(content);
  }

  /** Records that a host file is stored; returns false if no file uses its content any more. */
  public boolean stored(StoredContent content, long written) throws IOException {
    return Boolean.TRUE.equals(
        names.change(() -> {
          int changed =
              sql.update(
                  "UPDATE content SET written = 0, version = ?, manifest = ?, data_bytes = ?"
                      + " WHERE id = ?",
                  content.version(),
                  content.manifest(),
                  content.dataBytes(),
                  content.id());
          if (changed == 1) {
            unused.adopt(content);
            unused.insertFile(written);
          }
          return changed == 1;
        }));
  }

  /** Throws {@link MissingContentException} if no file uses the content any more. */
  public StoredContent content(long id) throws IOException {
    List<StoredContent> found = contents("WHERE id = ?", id);
    if (found.isEmpty()) {
      throw new MissingContentException(id);
    }
    return found.getFirst();
  }

  /** All contents in use. */
  public List<StoredContent> all() throws IOException {
    return contents("");
  }

  /** The contents in a version; for 0, those that are not stored yet. */
  public List<StoredContent> withVersion(int version) throws IOException {
    return contents("WHERE version = ?", version);
  }

  private List<StoredContent> contents(String condition, @Nullable Object... parameters)
      throws IOException {
    return sql.list(
        "SELECT id, written, version, manifest, size, data_bytes FROM content " + condition,
        row ->
            new StoredContent(
                row.getLong(1),
                row.getLong(2),
                row.getInt(3),
                row.getString(4),
                row.getLong(5),
                row.getLong(6)),
        parameters);
  }
}
