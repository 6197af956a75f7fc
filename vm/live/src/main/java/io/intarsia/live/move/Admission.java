package io.intarsia.live.move;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.WriterHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which host's clients may use one of this host's live images. A host keeps that right for
 * as long as it has a client: it never expires, so an outage cannot create a second writer. It then
 * passes to the first of the {@link Claims}. Thread-safe.
 */
final class Admission {
  private static final Duration IDLE = Duration.ofSeconds(1);

  private final MoveContext node;
  private final String name;
  private final long origin;
  private final IoSupplier<WritableDisk> opening;
  private final Claims claims;
  private final DiskUse use = new DiskUse();

  /** Changes only under the monitor, which is never held while another host is asked. */
  private final WriteRight right;

  Admission(
      MoveContext node,
      String name,
      long origin,
      WriteRight right,
      IoSupplier<WritableDisk> opening) {
    this.node = node;
    this.name = name;
    this.origin = origin;
    this.right = right;
    this.opening = opening;
    this.claims = new Claims(node, origin);
  }

  /**
   * Opens it for a client of this host.
   *
   * @param waited how long that client's oldest request has waited
   */
  WritableDisk useHere(Duration waited) throws IOException {
    long sinceNanos = System.nanoTime() - waited.toNanos();
    WriterHost self = node.self();
    boolean isConfirmed = review(self.host());
    synchronized (this) {
      admit(self, waited.isZero(), sinceNanos, isConfirmed);
      right.giveToOwner();
      claims.remove(self.host());
      return use.track(self.host(), opening.get());
    }
  }

  /** Like {@link #useHere}, for another host. Ends its previous session, and returns a new one. */
  long grant(WriterHost asker, Duration waited) throws IOException {
    long sinceNanos = System.nanoTime() - waited.toNanos();
    boolean isConfirmed = isWrittenBy(asker.host()) || review(asker.host());
    synchronized (this) {
      admit(asker, waited.isZero(), sinceNanos, isConfirmed);
      long session = right.giveTo(asker, () -> use.track(asker.host(), opening.get()));
      claims.remove(asker.host());
      return session;
    }
  }

  /** Fails unless it is that host's turn. */
  private void admit(WriterHost asker, boolean isIdle, long sinceNanos, boolean isConfirmed)
      throws IOException {
    if (!isIdle && use.hasOtherWritten(asker.host(), sinceNanos)) {
      claims.remove(asker.host());
      throw new Denial.OvertakenException(
          "another host has written to the live image '%s' while a request was waiting"
              .formatted(name));
    }
    List<WriterHost> ahead = ahead(asker.host());
    if (!isWrittenBy(asker.host())) {
      claims.add(asker);
    }
    if (!ahead.isEmpty()) {
      throw new Denial.InUseException(ahead.getFirst(), name, isConfirmed);
    }
  }

  /** The writer and the claimants that a host has to wait for. */
  private synchronized List<WriterHost> ahead(String host) throws IOException {
    followLocalClients();
    List<WriterHost> ahead = new ArrayList<>();
    if (!isWrittenBy(host)) {
      writer().ifPresent(ahead::add);
      ahead.addAll(claims.before(host));
    }
    return ahead;
  }

  /** This host's clients stand in line like any other, even those that have yet to reconnect. */
  private void followLocalClients() throws IOException {
    WriterHost self = node.self();
    if (!use.isOpenFor(self.host()) && !node.clients().has(origin)) {
      claims.remove(self.host());
      if (right.access() instanceof Access.Local) {
        right.free();
      }
    } else if (right.access() instanceof Access.Remote || !mayTakeHere()) {
      claims.add(self);
    } else {
      right.giveToOwner();
      claims.remove(self.host());
    }
  }

  private boolean mayTakeHere() {
    return right.access() instanceof Access.Local || claims.before(node.host().id()).isEmpty();
  }

  /**
   * Ends the rights and claims ahead of a host whose clients have left. Returns false if one of
   * those hosts did not answer.
   */
  private boolean review(String host) throws IOException {
    boolean isConfirmed = pollWriter() != ClientPoll.UNANSWERED;
    return claims.confirmBefore(host) && isConfirmed;
  }

  /** Call this before a new client of this host counts as one, so that it inherits no right. */
  synchronized void expectClient() throws IOException {
    followLocalClients();
  }

  /** Whether a client of this host has it open, or has left and is still being cleaned up. */
  boolean isOpenHere() {
    return use.isOpenFor(node.host().id());
  }

  private Optional<WriterHost> writer() {
    return switch (right.access()) {
      case Access.Free _ -> Optional.empty();
      case Access.Local _ -> Optional.of(node.self());
      case Access.Remote remote -> Optional.of(remote.writer());
    };
  }

  private boolean isWrittenBy(String host) {
    return writer().filter(writer -> writer.host().equals(host)).isPresent();
  }

  /** Whether another host is the writer, or is about to be. */
  boolean isMovingTo(String host) {
    return !host.equals(node.host().id())
        && (isWrittenBy(host) || (right.access() instanceof Access.Free && claims.has(host)));
  }

  Access access() {
    return right.access();
  }

  /** Ends the rights and claims of clients that have left, and fails if the writer has died. */
  void requireLiveWriter(WriterHost asker) throws IOException {
    if (pollWriter() == ClientPoll.UNANSWERED
        && right.access() instanceof Access.Remote remote
        && !isWrittenBy(asker.host())
        && node.isGone(remote.writer())) {
      throw new LibraryException(
          remote.writer().inUse(name)
              + ", which is not responding; if that host has failed, run 'intarsia takeover %s'"
                  .formatted(name));
    }
    claims.confirmAll();
  }

  /** Whether the record of a hand-over to a third host may exist. */
  boolean mayBeMovingToOtherThan(WriterHost asker) {
    return right.mayHaveMoved() && !isWrittenBy(asker.host());
  }

  /** Nothing tells a migration's destination from a copy of the VM, so only one may wait. */
  synchronized void enqueue(WriterHost asker) throws IOException {
    boolean isInLine = claims.has(asker.host()) && !node.isThis(asker);
    List<WriterHost> ahead = ahead(asker.host());
    if (ahead.size() > 1 && !isInLine) {
      throw new LibraryException(alreadyClaimed(name, ahead.getLast()));
    }
    if (!isWrittenBy(asker.host())) {
      claims.add(asker);
    }
  }

  static String alreadyClaimed(String name, WriterHost claimant) {
    return "the live image '%s' is in use, and a client on host %s is already waiting for it; if that is a second copy of the VM, stop it"
        .formatted(name, claimant.name());
  }

  /** Lets the writer take it over, now that all is committed. */
  synchronized void allowMove(String host) throws IOException {
    if (!isWrittenBy(host)) {
      throw new LibraryException("the live image '" + name + "' is not forwarded to that host");
    }
    right.allowMove();
  }

  /** Fails if any client has it or waits for it, unless the writer has died. */
  void requireUnused() throws IOException {
    boolean isSilent = pollWriter() == ClientPoll.UNANSWERED;
    claims.confirmAll();
    synchronized (this) {
      List<WriterHost> users = ahead(Claims.NOBODY);
      if (isSilent
          && right.access() instanceof Access.Remote remote
          && node.isGone(remote.writer())) {
        right.suspend();
      } else if (!users.isEmpty()) {
        throw new Denial.InUseException(users.getFirst(), name, !isSilent);
      }
    }
  }

  /** Whether a running host has it, or is about to get it, and has yet to take it over. */
  boolean isLeaving() throws IOException {
    return switch (right.access()) {
      case Access.InSession current -> !node.isGone(current.writer());
      case Access.Free _ -> claims.isActive();
      case Access.Local _, Access.Suspended _ -> false;
    };
  }

  /** Whether another host is asking for it. */
  boolean isWanted() {
    return claims.isActive();
  }

  /** Catches a writer that could not say that it was done, because its node was restarted. */
  void releaseIfIdle() throws IOException {
    if (!(right.access() instanceof Access.InSession current)
        || current.session().idleTime().compareTo(IDLE) > 0) {
      pollWriter();
    }
  }

  /** Asks another host that is the writer for its clients, and frees the disk if it has none. */
  private ClientPoll pollWriter() throws IOException {
    if (!(right.access() instanceof Access.Remote asked)) {
      return ClientPoll.ABSENT;
    }
    ClientPoll answer = ClientPoll.of(node, asked.writer(), origin);
    if (answer == ClientPoll.ABSENT) {
      synchronized (this) {
        if (right.access().equals(asked)) { // otherwise a new client has got a session
          right.free();
        }
      }
    }
    return answer;
  }

  synchronized void release(long sessionId) throws IOException {
    if (right.access() instanceof Access.InSession current && current.session().id() == sessionId) {
      right.free();
    }
  }

  synchronized void endSession() throws IOException {
    right.suspend();
  }
}
