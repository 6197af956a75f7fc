package io.intarsia.server.upload;

/**
 * Decides which request may write to an upload: the latest, because the client knows best whether
 * its earlier requests were interrupted.
 */
final class UploadLeases {
  private long last;

  /** Takes the lease from the previous request once its current write has finished. */
  synchronized UploadLease take() {
    last++;
    return new UploadLease(this, last);
  }

  /** The caller holds this object's monitor. */
  boolean isLast(UploadLease lease) {
    return lease.number() == last;
  }
}
