package io.intarsia.directory.names;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tracks where the data of each file is stored. Thread-safe. */
public final class Contents {
  /** Smaller files stay on the host: a version for each would cost more than it saves. */
  public static final long MIN_STORED_BYTES = 1 << 20;

  /** The SQL condition for files with data that is yet to be stored. */
  static final String LARGE = "written <> 0 AND size >= " + MIN_STORED_BYTES;

  private final Names names;
  private final Sql sql;

  public Contents(Names names) {
    this.names = names;
    this.sql = names.sql();
  }

  /**
   * Records a file's size and modification time. A small file's first write needs no transaction:
   * after a crash, both are recovered from its host file.
   */
  public void written(long node, long size, long modified) throws IOException {
    names.locked(() -> {
      Node file = names.find(node);
      boolean isOnHost = file != null && file.bytes().written() != 0 && file.bytes().content() == 0;
      if (file != null && isOnHost && file.size() == 0 && size > 0 && size < MIN_STORED_BYTES) {
        names.nodes().writeLater(file.modified(modified, size, file.links()));
        return node;
      }
      return names.change(() -> names.nodes().written(node, size, modified));
    });
  }

  /** Relocates a file's data, onto {@code newContent} if given; returns any content left unused. */
  public @Nullable StoredContent place(
      long node, long size, Node.Bytes bytes, @Nullable StoredContent newContent)
      throws IOException {
    return names.change(() -> {
      if (newContent != null) {
        add(newContent);
      }
      long before = names.node(node).bytes().content();
      sql.update(
          "UPDATE node SET size = ?, written = ?, first_layer = ?, content = ?, content_bytes = ?"
              + " WHERE id = ?",
          size,
          bytes.written(),
          bytes.firstLayer(),
          bytes.content(),
          bytes.contentBytes(),
          node);
      return before == bytes.content() ? null : unused(before);
    });
  }

  /** Deletes an unlinked node; returns any content left unused. */
  public @Nullable StoredContent forget(Node node) throws IOException {
    return names.change(() -> {
      sql.update("DELETE FROM node WHERE id = ?", node.id());
      sql.update("DELETE FROM attribute WHERE node = ?", node.id());
      return unused(node.bytes().content());
    });
  }

  private @Nullable StoredContent unused(long content) throws IOException {
    if (content == 0 || sql.number("SELECT id FROM node WHERE content = ? LIMIT 1", content) != 0) {
      return null;
    }
    StoredContent unused = content(content);
    sql.update("DELETE FROM content WHERE id = ?", content);
    return unused;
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
  }

  /** Records that a content is stored; returns false if no file uses it any more. */
  public boolean stored(StoredContent content) throws IOException {
    Integer changed =
        names.change(() ->
            sql.update(
                "UPDATE content SET written = 0, version = ?, manifest = ?, data_bytes = ?"
                    + " WHERE id = ?",
                content.version(),
                content.manifest(),
                content.dataBytes(),
                content.id()));
    return Objects.equals(changed, 1);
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

  /** The contents that are not stored yet. */
  public List<StoredContent> waiting() throws IOException {
    return contents("WHERE version = 0");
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

  /** The files with data on the host that is to be stored. */
  public List<Node> large() throws IOException {
    return nodes(LARGE);
  }

  /** Visits all files with data on the host, of which there may be too many for a list. */
  public void written(IoConsumer<Node> visitor) throws IOException {
    sql.query(
        "SELECT * FROM node WHERE written <> 0",
        rows -> {
          while (rows.next()) {
            visitor.accept(NodeRow.read(rows, 1));
          }
          return visitor;
        });
  }

  /** Nodes whose last link was removed. */
  public List<Node> unlinked() throws IOException {
    return nodes("links = 0");
  }

  private List<Node> nodes(String condition, @Nullable Object... parameters) throws IOException {
    return sql.list(
        "SELECT * FROM node WHERE " + condition, row -> NodeRow.read(row, 1), parameters);
  }
}
