package io.intarsia.nbd;

/** A rejected option, with the {@code REP_ERR} reply type and the message for the client. */
final class OptionException extends Exception {
  final int reply;

  OptionException(int reply, String message) {
    super(message);
    this.reply = reply;
  }
}
