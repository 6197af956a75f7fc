package io.intarsia.live.move;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.library.live.MovedDisk;
import io.intarsia.live.LiveStates;
import io.intarsia.live.Moves;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Takes over live images whose hosts have vouched for them, and cannot be asked. Thread-safe. */
final class StoppedOwners {
  private final MoveContext node;

  /** The ids of the live images for which this node has tried to write a record. */
  private final Set<Long> attempted = ConcurrentHashMap.newKeySet();

  StoppedOwners(MoveContext node) {
    this.node = node;
  }

  /** See {@link LiveStates#isVouchedFor}. */
  boolean hasVouched(LiveRecord live) throws IOException {
    return new LiveStates(node.library()).isVouchedFor(node.records().groupOf(live));
  }

  /** Moves the other disks of its VM too. */
  void takeOver(LiveRecord live, Move move) throws IOException {
    List<LiveRecord> disks = node.records().groupOf(live);
    disks.forEach(disk -> attempted.add(disk.id()));
    new Moves(node.library())
        .moveHere(
            disks.stream().map(disk -> new MovedDisk(disk, 0)).toList(),
            move,
            () -> {
              if (!new LiveStates(node.library()).isVouchedFor(disks)) {
                throw new LibraryException(
                    "the host of the live image '%s' is back; try again".formatted(live.name()));
              }
            });
    node.log()
        .accept(
            "took over the live image '%s' from host %s, which reported no uncommitted writes"
                .formatted(live.name(), MoveContext.home(live).host()));
  }

  /** An owner that is back does not know that a record may be under way, so this node checks. */
  void requireUnmoved(LiveRecord live) throws IOException {
    if (attempted.contains(live.id())
        && !(node.records().trySync() && node.records().find(live.name()).id() == live.id())) {
      throw new IOException("the live image '" + live.name() + "' may have moved");
    }
  }
}
