package io.intarsia.directory.names;

import io.intarsia.sqlite.DamagedDatabaseException;
import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The tables of the database, as docs/internals/formats/directory.md specifies them. */
record Schema(Sql sql) {
  static final int APPLICATION = 0x494E5444; // INTD
  private static final int VERSION = 2;

  private static final String TABLES =
      """
      CREATE TABLE node (
        id INTEGER PRIMARY KEY, mode INTEGER NOT NULL, user INTEGER NOT NULL,
        user_group INTEGER NOT NULL, links INTEGER NOT NULL, size INTEGER NOT NULL,
        accessed INTEGER NOT NULL, modified INTEGER NOT NULL, changed INTEGER NOT NULL,
        device INTEGER NOT NULL, above INTEGER NOT NULL, target BLOB,
        written INTEGER NOT NULL, first_layer INTEGER NOT NULL,
        content INTEGER NOT NULL, content_bytes INTEGER NOT NULL);
      CREATE INDEX node_content ON node (content) WHERE content <> 0;
      CREATE INDEX node_unnamed ON node (links) WHERE links = 0;
      CREATE TABLE entry (
        id INTEGER PRIMARY KEY, directory INTEGER NOT NULL, name BLOB NOT NULL,
        node INTEGER NOT NULL, UNIQUE (directory, name));
      CREATE INDEX entry_listing ON entry (directory, id);
      CREATE TABLE attribute (
        node INTEGER NOT NULL, name BLOB NOT NULL, value BLOB NOT NULL,
        PRIMARY KEY (node, name)) WITHOUT ROWID;
      CREATE TABLE content (
        id INTEGER PRIMARY KEY, written INTEGER NOT NULL, version INTEGER NOT NULL,
        manifest TEXT NOT NULL, size INTEGER NOT NULL, data_bytes INTEGER NOT NULL);
      CREATE TABLE directory (image BLOB NOT NULL);
      """;

  /** A partial index, because it is scanned constantly and there may be many small files. */
  private static final String INDEX =
      "CREATE INDEX IF NOT EXISTS node_large ON node (id) WHERE " + NodeContents.LARGE;

  private static final String VERSION_2 =
      """
      ALTER TABLE directory ADD COLUMN checkpoint INTEGER NOT NULL DEFAULT 0;
      ALTER TABLE directory ADD COLUMN is_saved INTEGER NOT NULL DEFAULT 0;
      ALTER TABLE directory ADD COLUMN garbage_bytes INTEGER NOT NULL DEFAULT 0;
      ALTER TABLE directory ADD COLUMN has_gaps INTEGER NOT NULL DEFAULT 0;
      CREATE TABLE unused_file (written INTEGER PRIMARY KEY);
      CREATE TABLE unused_version (
        version INTEGER NOT NULL, manifest TEXT NOT NULL, bytes INTEGER NOT NULL,
        is_pinned INTEGER NOT NULL, PRIMARY KEY (version, manifest));
      CREATE TABLE slot (
        node INTEGER PRIMARY KEY, start INTEGER NOT NULL, size INTEGER NOT NULL,
        written INTEGER NOT NULL, modified INTEGER NOT NULL,
        version INTEGER NOT NULL, manifest TEXT NOT NULL);
      CREATE INDEX content_version ON content (version);
      DROP INDEX IF EXISTS node_written;
      """;

  /** Creates the tables of version 1, within a transaction. */
  void create(String image) throws IOException {
    sql.execute(TABLES);
    sql.update(
        "INSERT INTO directory VALUES (?)", (Object) image.getBytes(StandardCharsets.US_ASCII));
    sql.execute("PRAGMA application_id = " + APPLICATION + "; PRAGMA user_version = 1");
  }

  boolean isCurrent() throws IOException {
    return version() == VERSION;
  }

  private long version() throws IOException {
    return sql.number("PRAGMA user_version");
  }

  void requireKnown(Path file) throws IOException {
    if (version() < 1 || sql.number("PRAGMA application_id") != APPLICATION) {
      throw new DamagedDatabaseException(file, "it is empty, or belongs to another program", null);
    }
    if (version() > VERSION) {
      throw new IOException(file + " was written by a newer Intarsia release");
    }
  }

  /** Brings version 1 up to date, within a transaction. */
  void upgrade() throws IOException {
    sql.execute(VERSION_2 + INDEX + "; PRAGMA user_version = " + VERSION);
  }
}
