package io.intarsia.nbd;

/** A request that cannot be done: the error and the words that the client gets. */
final class RequestException extends Exception {
  private static final long serialVersionUID = 1L;

  /** A number of {@link Protocol}. */
  final int error;

  RequestException(int error, String message) {
    super(message);
    this.error = error;
  }
}
