package io.intarsia.directory.names;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The facts about the directory as a whole. Thread-safe. */
public record DirectoryRow(Names names) {
  /** The hidden image whose versions hold the contents. */
  public String image() throws IOException {
    byte[] name = names.sql().first("SELECT image FROM directory", rows -> rows.getBytes(1));
    return new String(Objects.requireNonNull(name), StandardCharsets.US_ASCII);
  }

  /** The number of the last checkpoint that was begun; 0 for none. */
  public int checkpoint() throws IOException {
    return new Schema(names.sql()).isCurrent() ? (int) get("checkpoint") : 0;
  }

  public void setCheckpoint(int number) throws IOException {
    update("checkpoint = ?", number);
  }

  /** Whether the directory was closed without changes since its last checkpoint. */
  public boolean isSaved() throws IOException {
    return get("is_saved") != 0;
  }

  public void setSaved(boolean isSaved) throws IOException {
    update("is_saved = ?", isSaved ? 1 : 0);
  }

  /** Whether a full disk has forced the removal of versions since the last complete checkpoint. */
  public boolean hasGaps() throws IOException {
    return get("has_gaps") != 0;
  }

  public void setGaps(boolean hasGaps) throws IOException {
    update("has_gaps = ?", hasGaps ? 1 : 0);
  }

  /** An estimate of what the directory has left in the store for gc to free. */
  public long garbageBytes() throws IOException {
    return get("garbage_bytes");
  }

  public void addGarbage(long bytes) throws IOException {
    update("garbage_bytes = garbage_bytes + ?", bytes);
  }

  private long get(String column) throws IOException {
    return names.sql().number("SELECT " + column + " FROM directory");
  }

  private void update(String assignment, long value) throws IOException {
    names.changeQuietly(() -> names.sql().update("UPDATE directory SET " + assignment, value));
  }
}
