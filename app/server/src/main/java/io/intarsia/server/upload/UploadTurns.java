package io.intarsia.server.upload;

/**
 * Decides which request may write to an upload: the latest, because the client knows best whether
 * its earlier requests were interrupted.
 */
final class UploadTurns {
  private long last;

  /** Takes the lease from the previous request once its current write has finished. */
  synchronized UploadTurn take() {
    last++;
    return new UploadTurn(this, last);
  }

  /** The caller holds this object's monitor. */
  boolean isLast(UploadTurn turn) {
    return turn.number() == last;
  }
}
