package io.intarsia.store;

public enum Access {
  /** Reading only. Works on a read-only file system and without permission to write. */
  READ,
  /** Like {@code READ}, but tolerates a damaged header, header copy, settings or condemned list. */
  READ_DAMAGED,
  /** Reading, inserting, committing, maintenance. */
  WRITE
}
