package io.intarsia.server.job;

/** Ends the work of a job that nobody wants any more. */
final class CancelledJobException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CancelledJobException(String why) {
    super(why);
  }
}
