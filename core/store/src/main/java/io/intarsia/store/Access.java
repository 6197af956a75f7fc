package io.intarsia.store;

/** What a store is opened for. */
public enum Access {
  /** Reading only. Works on a read-only file system and without permission to write. */
  READ,
  /**
   * Reading only, also where files are damaged that reading can do without: the header or its copy,
   * the settings, and the list of condemned packs.
   */
  READ_DAMAGED,
  /** Reading, inserting, committing, maintenance. */
  WRITE
}
