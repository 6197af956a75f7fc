package io.intarsia.server.upload;

import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;

/** The turn of one request to write to an upload. */
record UploadTurn(UploadTurns turns, long number) {

  /** What is done while no other request may write. */
  interface Action {
    void run() throws IOException;
  }

  /**
   * Does it.
   *
   * @throws RefusedException if another request has the turn now
   */
  void run(Action action) throws IOException {
    synchronized (turns) {
      if (!turns.isLast(this)) {
        throw new RefusedException(
            new Failure(Failure.Kind.REFUSED, "another request has resumed this upload"));
      }
      action.run();
    }
  }
}
