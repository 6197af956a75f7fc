package io.intarsia.nbd;

/** A failed request, with the {@link Protocol} error number and the message for the client. */
final class RequestException extends Exception {
  final int error;

  RequestException(int error, String message) {
    super(message);
    this.error = error;
  }
}
