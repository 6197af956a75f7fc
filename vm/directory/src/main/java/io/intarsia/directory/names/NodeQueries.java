package io.intarsia.directory.names;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.maintenance.DirectoryUsage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds files by where their data is. Thread-safe. */
public record NodeQueries(Names names) {
  private static final int BATCH_SIZE = 1000;

  /** The files with data on the host that is to be stored. */
  public List<Node> large() throws IOException {
    return nodes(NodeContents.LARGE);
  }

  /** The files whose size has grown beyond their content, without a write. */
  public List<Node> extended() throws IOException {
    return nodes("content <> 0 AND written = 0 AND size > content_bytes");
  }

  /** The large files of which the store holds nothing yet. */
  public List<Node> unstored() throws IOException {
    return nodes(
        "(content = 0 AND %s) OR content IN (SELECT id FROM content WHERE version = 0)"
            .formatted(NodeContents.LARGE));
  }

  public List<Node> backedBy(long content) throws IOException {
    return nodes("content <> 0 AND content = ?", content);
  }

  /** The files whose host file or overlay has this number. Reads the whole table. */
  public List<Node> writtenTo(long number) throws IOException {
    return nodes("written = ?", number);
  }

  /** Nodes whose last link was removed. */
  public List<Node> unlinked() throws IOException {
    return nodes("links = 0");
  }

  /** Visits the files with data on the host in batches, without locking the database meanwhile. */
  public void written(IoConsumer<List<Node>> visitor) throws IOException {
    String next = "written <> 0 AND id > ? ORDER BY id LIMIT " + BATCH_SIZE;
    for (List<Node> batch = nodes(next, 0); !batch.isEmpty(); ) {
      visitor.accept(batch);
      batch = nodes(next, batch.getLast().id());
    }
  }

  /** A name of a node. */
  public record Link(long node, long directory, byte[] name) {}

  /** The names of these nodes. Reads all entries. */
  public List<Link> links(Set<Long> nodes) throws IOException {
    return names
        .sql()
        .query(
            "SELECT node, directory, name FROM entry",
            rows -> {
              List<Link> links = new ArrayList<>();
              while (rows.next()) {
                if (nodes.contains(rows.getLong(1))) {
                  links.add(new Link(rows.getLong(1), rows.getLong(2), rows.getBytes(3)));
                }
              }
              return links;
            });
  }

  /** The totals of all regular files. Of the pending bytes, it has only those of small files. */
  public DirectoryUsage usage() throws IOException {
    return Objects.requireNonNull(
        names
            .sql()
            .first(
                """
                SELECT count(*), total(node.size),
                  total(iif(version <> 0, min(data_bytes, content_bytes), 0)),
                  total(iif(node.written <> 0 AND node.size < ?, node.size, 0))
                FROM node LEFT JOIN content ON content.id = node.content
                WHERE mode & ? = ? AND links > 0
                """,
                row ->
                    new DirectoryUsage(
                        row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)),
                NodeContents.MIN_STORED_BYTES,
                Node.TYPE,
                Node.FILE));
  }

  private List<Node> nodes(String condition, @Nullable Object... parameters) throws IOException {
    return names
        .sql()
        .list("SELECT * FROM node WHERE " + condition, row -> NodeRow.read(row, 1), parameters);
  }
}
