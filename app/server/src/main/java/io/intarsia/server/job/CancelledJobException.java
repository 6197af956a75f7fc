package io.intarsia.server.job;

/** Aborts the work of a cancelled job. */
final class CancelledJobException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CancelledJobException(String why) {
    super(why);
  }
}
