package io.intarsia.server.upload;

/**
 * Which request goes on with an upload: the last one that came, since its client knows best whether
 * the ones before have broken off.
 */
final class UploadTurns {
  private long last;

  /** Ends the turn of the request before, as soon as it has written what it is writing. */
  synchronized UploadTurn take() {
    last++;
    return new UploadTurn(this, last);
  }

  /** The caller holds this object's monitor. */
  boolean isLast(UploadTurn turn) {
    return turn.number() == last;
  }
}
