package io.intarsia.nightly;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.mirror.Remote;
import io.intarsia.nightly.settings.Key;

/**
 * What to do about a store or destination that has failed its test. Only this advice depends on the
 * messages of other programs, never the result.
 */
record Remedies(Key key, String address) {
  String of(String failure) {
    int ownAdvice = failure.indexOf("; ");
    boolean quotesAProgram = failure.startsWith("cannot ");
    if (failure.startsWith("the store is encrypted")) {
      Key setting = key == Key.PUSH ? Key.PUSH_KEY_FILE : Key.KEY_FILE;
      return "the job cannot prompt for a key; name its file in the setting '"
          + setting.text()
          + "'";
    } else if (ownAdvice >= 0 && !quotesAProgram) {
      return failure.substring(ownAdvice + 2);
    } else if (Remote.isLocal(address)) {
      return "check that its disk is mounted read-write and has free space, and that this user may write there";
    } else if (key == Key.MIRROR) {
      return "define or correct the remote with 'rclone config', as the job's user; its credentials must allow listing, reading, writing and deleting";
    } else if (address.matches("(?i)ssh:.*")) {
      return ssh(failure);
    }
    return "check that the server is running, and give the job a token with write access, through 'intarsia login' or INTARSIA_TOKEN";
  }

  private String ssh(String failure) {
    if (failure.contains("IDENTIFICATION HAS CHANGED")) {
      return "find out why the host key has changed; if that was intended, remove the old one with 'ssh-keygen -R'";
    } else if (failure.contains("Host key verification failed")) {
      return "compare and accept the host key "
          + (key == Key.PUSH ? "with 'Save and show keys' in Cockpit, or " : "")
          + "by running this in a terminal as the job's user: intarsia --store "
          + ShellQuoting.of(address)
          + " list";
    } else if (failure.contains("Permission denied (")) {
      return "give the job's user an SSH key without a passphrase, and add it to authorized_keys on the other host"
          + (key == Key.PUSH ? "; in Cockpit, 'Save and show keys' shows the line to add" : "");
    }
    return "check that the other host is reachable, and that its store exists and is writable for the SSH user";
  }
}
