package io.intarsia.server.job;

/** Aborts the work of a cancelled job. */
final class CancelledJobException extends RuntimeException {
  CancelledJobException(String why) {
    super(why);
  }
}
