package io.intarsia.store.error;

import java.io.IOException;

/** The store's file system is out of space or over quota. */
public final class StoreFullException extends StoreException {
  /** How to make room, unless the caller knows better. */
  public static final String ADVICE =
      "remove unneeded versions with 'intarsia remove --purge' and run 'intarsia gc', which work even on a full disk";

  private final String file;
  private final String advice;

  public StoreFullException(String file, IOException cause) {
    this(file, ADVICE, cause);
  }

  public StoreFullException(String file, String advice, IOException cause) {
    super("no space left for " + file + ": " + advice, cause);
    this.file = file;
    this.advice = advice;
  }

  public String advice() {
    return advice;
  }

  /** Returns the same failure with more advice. */
  public StoreFullException adding(String more) {
    return new StoreFullException(file, advice + "; " + more, this);
  }
}
