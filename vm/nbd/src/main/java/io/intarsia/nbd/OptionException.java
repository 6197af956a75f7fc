package io.intarsia.nbd;

/** A rejected option, with the {@code REP_ERR} reply type and the message for the client. */
final class OptionException extends Exception {
  private static final long serialVersionUID = 1L;

  final int reply;

  OptionException(int reply, String message) {
    super(message);
    this.reply = reply;
  }
}
