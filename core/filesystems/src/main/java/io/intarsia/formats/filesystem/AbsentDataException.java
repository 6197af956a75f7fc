package io.intarsia.formats.filesystem;

import io.intarsia.formats.UnsupportedException;

/** A file's data is stored outside its file system, or is encrypted. */
public final class AbsentDataException extends UnsupportedException {
  private final Absence absence;

  /** Takes the description of the source, and the file's name for messages: {@code inode 12}. */
  public AbsentDataException(String where, String file, Absence absence) {
    super(where, file + " cannot be read: its " + absence.reason());
    this.absence = absence;
  }

  public Absence absence() {
    return absence;
  }
}
