package io.intarsia.live;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Resolves live image names when the overlays may be on other hosts. */
final class OtherHosts {
  private OtherHosts() {}

  /** Throws {@link LibraryException} if the live image is on another host. */
  static LiveRecord toOpen(LiveRecords records, String name) throws IOException {
    LiveRecord live = records.find(name);
    if (live.isHere()) {
      return live;
    }
    String orphaned =
        orphaned(records, name)
            .map(
                old -> "; the data written on this host is now the live image '" + old.name() + "'")
            .orElse("");
    throw new LibraryException(where(live) + takeoverHint(live) + orphaned);
  }

  /** The live image if it is here, else this host's writes from before a takeover, else throws. */
  static LiveRecord toCommit(LiveRecords records, LiveDirectory directory, String name)
      throws IOException {
    LiveRecord live = records.find(name);
    if (live.isHere()) {
      return live;
    }
    LiveRecord kept = orphaned(records, name).orElse(null);
    if (kept == null || !LiveDirectory.hasWrites(directory.of(kept))) {
      throw new LibraryException(where(live) + ": run the commit on that host");
    }
    return kept;
  }

  /** Throws {@link LibraryException} if the live image is on another host that is running. */
  static LiveRecord toDiscard(LiveRecords records, String name) throws IOException {
    LiveRecord live = records.find(name);
    if (live.isHere() || state(live) == LiveRecord.State.GONE) {
      return live;
    }
    throw new LibraryException(where(live) + ": run 'intarsia discard' on that host");
  }

  /** Refuses to leave writes behind that their host can still commit. */
  static void requireNothingToCommit(LiveRecords records, List<LiveState> disks)
      throws IOException {
    for (LiveState seen : disks) {
      LiveRecord live = seen.record();
      LiveRecord.Base base = live.base();
      if ((base != null || disks.size() > 1)
          && seen.image().mayHaveWrites()
          && (state(live) == LiveRecord.State.CLOSED || isStopped(records, live))) {
        throw new LibraryException(
            writes(seen.image())
                + ": run 'intarsia commit %s NEW_IMAGE' there first, or use --force to resume from %s without them"
                    .formatted(live.name(), base == null ? "an empty disk" : base.description()));
      }
    }
  }

  /** Refuses to discard another host's live image if a VM may still need it. */
  static void requireUnused(LiveRecords records, LiveState seen) throws IOException {
    String advice = ": run 'intarsia discard' on that host, or use --force";
    if (seen.image().mayHaveWrites()) {
      throw new LibraryException(writes(seen.image()) + advice);
    }
    if (seen.record().hasAutomaticCommit()) {
      throw new LibraryException(
          "the live image '%s' has automatically committed changes, which are in no version%s"
              .formatted(seen.record().name(), advice));
    }
    if (isStopped(records, seen.record())) {
      throw new LibraryException(
          "the node of host " + seen.image().host() + " may only be restarting" + advice);
    }
  }

  private static boolean isStopped(LiveRecords records, LiveRecord live) throws IOException {
    StoreHost host = records.host();
    LiveRecord.Home home = live.home();
    return state(live) == LiveRecord.State.GONE
        && host != null
        && home != null
        && host.nodes().stream().anyMatch(node -> node.isStopped() && node.id().equals(home.id()));
  }

  private static String writes(LiveImage image) {
    return "the live image '%s' %s uncommitted writes on host %s"
        .formatted(
            image.name(),
            image.knownBytes() == null
                ? "may have"
                : "has " + SizeText.of(image.writtenBytes()) + " of",
            image.host());
  }

  /** This host's last writes under a name that another host has taken over. */
  private static Optional<LiveRecord> orphaned(LiveRecords records, String name)
      throws IOException {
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

  private static String takeoverHint(LiveRecord live) {
    return live.base() == null || state(live) == LiveRecord.State.OPEN
        ? ""
        : "; run 'intarsia takeover " + live.name() + "' to resume it on this host";
  }
}
