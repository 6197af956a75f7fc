package io.intarsia.directory.names;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * The host files and versions that may be deleted. The transaction that drops the last reference
 * lists them here, so a missing reference alone never deletes anything. Thread-safe.
 */
public record UnusedData(Names names) {
  /** A version counts as at least this much garbage, so that gc also merges its small packs. */
  public static final long MIN_VERSION_BYTES = 4 << 20;

  /**
   * @param manifest empty for a version that was about to be stored, and that no file has adopted
   * @param bytes an estimate of what its removal frees
   */
  public record UnusedVersion(int version, String manifest, long bytes) {}

  public List<Long> files() throws IOException {
    return names.sql().list("SELECT written FROM unused_file", row -> row.getLong(1));
  }

  public void addFile(long number) throws IOException {
    names.changeQuietly(() -> insertFile(number));
  }

  /** Within a transaction. */
  int insertFile(long number) throws IOException {
    return number == 0
        ? 0
        : names.sql().update("INSERT OR IGNORE INTO unused_file VALUES (?)", number);
  }

  /** Within a transaction. */
  void deleteFile(long number) throws IOException {
    names.sql().update("DELETE FROM unused_file WHERE written = ?", number);
  }

  /** Forgets files that have been deleted. */
  public void removeFiles(List<Long> numbers) throws IOException {
    names.changeQuietly(() -> {
      for (long number : numbers) {
        deleteFile(number);
      }
      return numbers;
    });
  }

  public List<UnusedVersion> versions() throws IOException {
    return names
        .sql()
        .list(
            "SELECT version, manifest, bytes FROM unused_version",
            row -> new UnusedVersion(row.getInt(1), row.getString(2), row.getLong(3)));
  }

  /** The total of {@link UnusedVersion#bytes}, without the pinned versions. */
  public long versionBytes() throws IOException {
    return names.sql().number("SELECT sum(bytes) FROM unused_version WHERE NOT is_pinned");
  }

  /** The versions that the newest checkpoint has in its {@link Slots}. */
  public Set<Integer> pinned() throws IOException {
    return Set.copyOf(
        names
            .sql()
            .list("SELECT version FROM unused_version WHERE is_pinned", row -> row.getInt(1)));
  }

  public void setPinned(List<Integer> versions) throws IOException {
    names.changeQuietly(() -> {
      names.sql().update("UPDATE unused_version SET is_pinned = 0");
      for (int version : versions) {
        names.sql().update("UPDATE unused_version SET is_pinned = 1 WHERE version = ?", version);
      }
      return versions;
    });
  }

  /** Lists a version before it is stored, in case the process dies before a file adopts it. */
  public void expectVersion(int version) throws IOException {
    names.changeQuietly(() -> insertVersion(version, "", 0));
    names.sync();
  }

  /** Within a transaction. */
  int insertVersion(int version, String manifest, long bytes) throws IOException {
    return names
        .sql()
        .update(
            "INSERT OR REPLACE INTO unused_version VALUES (?, ?, ?, 0)",
            version,
            manifest,
            Math.max(MIN_VERSION_BYTES, bytes));
  }

  /** Takes a content's data off the lists, within the transaction that starts to use it. */
  void adopt(StoredContent content) throws IOException {
    deleteFile(content.written());
    names
        .sql()
        .update(
            "DELETE FROM unused_version WHERE version = ? AND manifest IN ('', ?)",
            content.version(),
            content.manifest());
  }

  /** Forgets a version that has been removed, and counts it as garbage. */
  public void removeVersion(UnusedVersion removed) throws IOException {
    names.changeQuietly(() -> {
      names.sql().update("UPDATE directory SET garbage_bytes = garbage_bytes + ?", removed.bytes());
      return names
          .sql()
          .update(
              "DELETE FROM unused_version WHERE version = ? AND manifest = ?",
              removed.version(),
              removed.manifest());
    });
  }

  /** Forgets everything, so that nothing is deleted. */
  public void clear() throws IOException {
    names.changeQuietly(() -> {
      names.sql().update("DELETE FROM unused_file");
      return names.sql().update("DELETE FROM unused_version");
    });
  }
}
