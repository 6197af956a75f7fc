package io.intarsia.store.index;

import io.intarsia.store.error.StoreException;

/** Entries in the order of their fingerprints. */
public interface EntryCursor {
  /** Writes the next entry in segment encoding; returns false at the end. */
  boolean next(byte[] into, int offset) throws StoreException;
}
