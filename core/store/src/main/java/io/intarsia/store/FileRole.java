package io.intarsia.store;

/** What the loss of a {@link StoreFile} would cost, and therefore how a store protects it. */
public enum FileRole {
  /**
   * Cannot be recreated. It has a spare copy or parity, and is mirrored, unless it is {@link
   * FileTrait#SINGLE_COPY}.
   */
  ESSENTIAL,
  /** Recreated by a repair, or by the next command that needs it. */
  REBUILDABLE,
  /** Expires by itself. A repair discards a damaged one, and reports the loss. */
  TEMPORARY
}
