package io.intarsia.live;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;

/** What this host can do with live images whose overlays other hosts may have. */
final class OtherHosts {
  private OtherHosts() {}

  /**
   * The live image of that name, which this host has.
   *
   * @throws LibraryException if another one has it
   */
  static LiveRecord toOpen(LiveRecords records, String name) throws IOException {
    LiveRecord live = records.find(name);
    if (live.isHere()) {
      return live;
    }
    String left =
        left(records, name)
            .map(
                old -> "; the data written on this host is now the live image '" + old.name() + "'")
            .orElse("");
    throw new LibraryException(where(live) + takeOver(live) + left);
  }

  /**
   * What a host commits by a name: that live image, or what it wrote itself under the name before
   * another host went on with it.
   *
   * @throws LibraryException if this host has neither
   */
  static LiveRecord toCommit(LiveRecords records, String name) throws IOException {
    LiveRecord live = records.find(name);
    return live.isHere()
        ? live
        : left(records, name)
            .orElseThrow(() -> new LibraryException(where(live) + ": commit it there"));
  }

  /**
   * The live image of that name, unless a host that is there has it.
   *
   * @throws LibraryException if one has
   */
  static LiveRecord toDiscard(LiveRecords records, String name) throws IOException {
    LiveRecord live = records.find(name);
    if (live.isHere() || state(live) == LiveRecord.State.GONE) {
      return live;
    }
    throw new LibraryException(where(live) + ": discard it there");
  }

  /** What this host wrote last under a name with which another one goes on. */
  private static Optional<LiveRecord> left(LiveRecords records, String name) throws IOException {
    return records.list().stream()
        .filter(LiveRecord::isHere)
        .filter(live -> name.equals(live.formerName()))
        .max(Comparator.comparingLong(LiveRecord::id));
  }

  private static LiveRecord.State state(LiveRecord live) {
    LiveRecord.Home home = live.home();
    return home == null ? LiveRecord.State.HERE : home.state();
  }

  private static String where(LiveRecord live) {
    LiveRecord.Home home = live.home();
    return "the live image '"
        + live.name()
        + "' is "
        + (state(live) == LiveRecord.State.OPEN ? "open " : "")
        + "on host "
        + (home == null ? "?" : home.host())
        + (state(live) == LiveRecord.State.GONE ? ", which is not responding" : "");
  }

  private static String takeOver(LiveRecord live) {
    LiveRecord.Base base = live.base();
    return base == null || state(live) == LiveRecord.State.OPEN
        ? ""
        : "; run 'intarsia takeover "
            + live.name()
            + "' to continue on this host from "
            + base.name();
  }
}
