package io.intarsia.formats.filesystem;

/** Why a file's data is unavailable in an intact file system. The order is stored: append only. */
public enum Absence {
  ENCRYPTED("encrypted", "data is encrypted"),
  DEDUPLICATED("deduplicated", "data is in the deduplication store of Windows"),
  CLOUD("cloud", "data is in a cloud, not on the disk"),
  ARCHIVED("archived", "data was moved to an archive, away from the disk"),
  ELSEWHERE("elsewhere", "data is not in the file system");

  private final String label;
  private final String reason;

  Absence(String label, String reason) {
    this.label = label;
    this.reason = reason;
  }

  /** The name in listings and JSON. */
  public String label() {
    return label;
  }

  /** What a sentence says after "its" or "their": {@code data is encrypted}. */
  public String reason() {
    return reason;
  }
}
