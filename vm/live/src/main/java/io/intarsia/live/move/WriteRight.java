package io.intarsia.live.move;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.live.WriterHost;
import java.io.IOException;

/**
 * The transitions of a live image's {@link Access}, with the file and the session that go with it.
 * Any thread may read the state; only one at a time may change it.
 */
final class WriteRight {
  private final MoveContext node;
  private final long id;
  private final IoAction requireUnmoved;
  private volatile Access access;

  /**
   * @param requireUnmoved fails if the record of a hand-over exists, or may yet appear
   */
  WriteRight(MoveContext node, long id, IoAction requireUnmoved) throws IOException {
    this.node = node;
    this.id = id;
    this.requireUnmoved = requireUnmoved;
    WriterHost writer = WriterHost.read(node.library(), id);
    this.access = writer == null ? new Access.Free() : new Access.Suspended(writer);
  }

  Access access() {
    return access;
  }

  /** It must be free. */
  void giveToOwner() {
    access = new Access.Local();
  }

  /** Returns a new session. It must be free, or belong to that host. */
  long giveTo(WriterHost writer, IoSupplier<WritableDisk> opening) throws IOException {
    boolean mayHaveMoved = mayHaveMoved();
    if (mayHaveMoved) {
      requireUnmoved.run();
    }
    ForwardingSession next = new ForwardingSession(opening.get());
    try {
      if (access instanceof Access.Free) {
        writer.write(node.library(), id);
      }
      suspend();
    } catch (IOException e) {
      next.end();
      throw e;
    }
    access =
        mayHaveMoved ? new Access.HandingOver(writer, next) : new Access.Forwarded(writer, next);
    return next.id();
  }

  void allowMove() {
    if (access instanceof Access.Forwarded forwarded) {
      access = new Access.HandingOver(forwarded.writer(), forwarded.session());
    }
  }

  boolean mayHaveMoved() {
    Access now = access;
    return now instanceof Access.HandingOver || now instanceof Access.Suspended;
  }

  /** Ends the session, if there is one. */
  void suspend() throws IOException {
    if (access instanceof Access.InSession current) {
      access = new Access.Suspended(current.writer());
      current.session().end();
    }
  }

  /** Call this only once the writer has no client. */
  void free() throws IOException {
    if (access instanceof Access.Remote) {
      boolean mayHaveMoved = mayHaveMoved();
      suspend();
      if (mayHaveMoved) {
        requireUnmoved.run();
      }
      WriterHost.delete(node.library(), id);
    }
    access = new Access.Free();
  }
}
