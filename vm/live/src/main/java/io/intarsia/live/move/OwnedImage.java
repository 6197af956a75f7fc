package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.WriterHost;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.util.List;

/** One of this host's live images, as it answers other nodes. Thread-safe. */
final class OwnedImage {
  /** QEMU reads this much of a disk before the VM runs, to guess its geometry. */
  static final int SECTOR_BYTES = 512;

  private final MoveContext node;
  private final long id;
  private final long origin;
  private final String name;
  private final Admission admission;

  OwnedImage(MoveContext node, LiveRecord live, long origin) throws IOException {
    this.node = node;
    this.id = live.id();
    this.origin = origin;
    this.name = live.name();
    this.admission =
        new Admission(
            node, name, origin, new WriteRight(node, id, this::requireUnmoved), this::open);
  }

  Admission admission() {
    return admission;
  }

  String name() {
    return name;
  }

  /** Its current record, whose name changes if another host takes it over by force. */
  LiveRecord record() throws IOException {
    LiveRecord live = node.records().origins().find(origin);
    if (live == null || live.id() != id) {
      throw new Denial.GoneException(name);
    }
    return live;
  }

  private WritableDisk open() throws IOException {
    return node.images().openForNode(record());
  }

  /**
   * Puts a host in line, and returns the size and the first sector. A refusal here fails a
   * migration and leaves the VM running, whereas its next host would have to wait.
   */
  NodeReply describe(WriterHost asker) throws IOException {
    admission.requireLiveWriter(asker);
    try (WritableDisk disk = open()) {
      if (admission.mayBeMovingToOtherThan(asker) && !node.host().isConnected()) {
        throw new LibraryException(
            "the live image '%s' is in the middle of a move; try again when the database is back"
                .formatted(name));
      }
      admission.enqueue(asker);
      return NodeReply.done(disk.size(), disk.read(0, (int) Math.min(disk.size(), SECTOR_BYTES)));
    }
  }

  NodeReply execute(NodeMessage request) throws IOException {
    return admission.access() instanceof Access.InSession current
        ? current.session().execute(request)
        : ForwardingSession.ENDED;
  }

  /** Under the commit lock, the record of a hand-over either exists or can no longer appear. */
  private void requireUnmoved() throws IOException {
    if (!node.records().trySync()) {
      throw new IOException(
          "the live image '%s' may have moved, which only the database and the bucket can tell"
              .formatted(name));
    }
    record();
  }

  /** Commits and closes it for a takeover, and returns its size. A dead writer stays recorded. */
  long surrender() throws IOException {
    admission.requireUnused();
    try (WritableDisk disk = open()) {
      node.requireWritableStore();
      node.images().commitPrivately(List.of(record().name()));
      return disk.size();
    }
  }
}
