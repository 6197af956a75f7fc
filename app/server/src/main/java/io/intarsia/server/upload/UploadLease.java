package io.intarsia.server.upload;

import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;

/** One request's lease to write to an upload. */
record UploadLease(UploadLeases leases, long number) {

  /** Runs while no other request can write. */
  interface Action {
    void run() throws IOException;
  }

  /**
   * Runs an action under the lease.
   *
   * @throws RefusedException if another request now holds it
   */
  void run(Action action) throws IOException {
    synchronized (leases) {
      if (!leases.isLast(this)) {
        throw new RefusedException(Failure.Kind.REFUSED, "another request has resumed this upload");
      }
      action.run();
    }
  }
}
