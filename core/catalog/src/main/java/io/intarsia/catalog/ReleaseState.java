package io.intarsia.catalog;

import java.util.Locale;

/** Whether a version is meant to be used. */
public enum ReleaseState {
  /** It was held back when it was added, and nobody has decided on it. */
  CANDIDATE,
  /** It is the default version, or was until a later one replaced it. */
  RELEASED,
  /** It failed a test. */
  REJECTED,
  /** It was released, and its image has gone back to an earlier version. */
  WITHDRAWN;

  public boolean wasNeverReleased() {
    return this == CANDIDATE || this == REJECTED;
  }

  /** Its name in output. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
