package io.intarsia.formats;

import java.io.IOException;

/**
 * A structure is well formed but uses a feature that this reader does not know; the message names
 * the feature.
 */
public class UnsupportedException extends IOException {
  /** Takes the description of the source, and the feature's name or bit number. */
  public UnsupportedException(String where, String feature) {
    super(where + ": " + feature);
  }
}
