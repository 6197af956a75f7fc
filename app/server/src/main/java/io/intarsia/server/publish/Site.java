package io.intarsia.server.publish;

import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.Answer;
import java.io.IOException;
import org.eclipse.jetty.server.Response;

/** The routes below one prefix. */
interface Site {
  void answer(Download download) throws IOException;

  /** Reports any failure. A method other than GET or HEAD arrives as {@code MISSING}. */
  default void fail(Response response, Failure failure) throws IOException {
    new Answer(response).fail(failure);
  }
}
