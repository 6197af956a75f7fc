package io.intarsia.library.live;

import io.intarsia.library.record.VersionRecord;
import java.util.List;

/** A takeover that is known to leave no writes behind. Its record says so in notes. */
public enum Move {
  /** The live image is closed, and its host has committed all writes. */
  COMMITTED,

  /**
   * Its host has committed all writes, and has it open only on behalf of this one. The new live
   * image continues the old one: their clients may use either.
   */
  HAND_OVER;

  private static final String HAND_OVER_NOTE = "hand-over";

  /** Takes the first layer that the base does not contain. */
  List<String> notes(long firstLayer) {
    return this == HAND_OVER
        ? List.of(committed(firstLayer), HAND_OVER_NOTE)
        : List.of(committed(firstLayer));
  }

  static String committed(long firstLayer) {
    return "committed " + firstLayer;
  }

  static boolean isHandOver(VersionRecord record) {
    return record.notes().contains(HAND_OVER_NOTE);
  }
}
