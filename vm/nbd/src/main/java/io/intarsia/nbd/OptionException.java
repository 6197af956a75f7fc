package io.intarsia.nbd;

/** An option that is refused: the reply's type and the words that the client gets. */
final class OptionException extends Exception {
  private static final long serialVersionUID = 1L;

  /** A {@code REP_ERR} of {@link Protocol}. */
  final int reply;

  OptionException(int reply, String message) {
    super(message);
    this.reply = reply;
  }
}
