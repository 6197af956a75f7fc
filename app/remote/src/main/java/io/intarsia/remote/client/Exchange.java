package io.intarsia.remote.client;

import io.intarsia.remote.protocol.Wire;
import java.io.IOException;

/** The transport for the messages of one call. */
interface Exchange extends AutoCloseable {
  /**
   * Starts a call. Over a network, where there may be proxies, the call is resumable. Unix sockets
   * and SSH use a single full-duplex request.
   *
   * @throws io.intarsia.library.error.LibraryException if no server is listening
   */
  static Exchange begin(StallDetector stalls, String path) throws IOException {
    return stalls.connections().access().address().isHttp()
        ? new ResumableExchange(stalls, path)
        : DuplexExchange.begin(stalls, path);
  }

  Wire wire();

  /** Waits for the head of the response. */
  ResponseHead head() throws IOException;

  /** Signals that the client will send nothing more. */
  void endRequest() throws IOException;

  /** Completes the call normally, so that its connection can be reused. */
  void done() throws IOException;

  /** Aborts the call unless it has completed. */
  @Override
  void close() throws IOException;
}
