package io.intarsia.nightly.setup;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code nightly --set} has done, and what is left for the user.
 *
 * @param created the new store, or null
 * @param error why the rest of the request was not carried out, or null
 */
public record SetupReport(
    List<String> changed,
    @Nullable String created,
    @Nullable String recoveryKey,
    List<Login> logins,
    @Nullable String error) {

  /**
   * @param fingerprint that of a host key that has yet to be accepted
   */
  record Login(
      SshDestination to,
      @Nullable String authorizedKey,
      @Nullable String fingerprint,
      @Nullable String error) {

    static Login prepare(SshDestination to) {
      String line = null;
      try {
        line = to.authorizedKey();
        SshDestination.HostKey key = to.unknownHostKey();
        return new Login(to, line, key == null ? null : key.fingerprint(), null);
      } catch (IOException e) {
        return new Login(to, line, null, Failure.of(e).message());
      }
    }
  }

  public void requireSuccess() throws LibraryException {
    if (error != null) {
      throw new LibraryException(error);
    }
  }

  public void json(JsonOutput json) {
    json.object().put("changed", changed).put("created", created).put("recoveryKey", recoveryKey);
    json.array("ssh");
    for (Login login : logins) {
      json.object()
          .put("destination", login.to().address().toString())
          .put("fingerprint", login.fingerprint())
          .put("error", login.error())
          .put("init", login.to().creation())
          .put("authorizedKeys", login.authorizedKey())
          .endObject();
    }
    json.endArray().endObject();
  }

  public void text(TextOutput text) throws IOException {
    text.line(
        MessageLine.of(
            changed.isEmpty()
                ? "no setting has changed"
                : "changed " + String.join(", ", changed)));
    if (created != null) {
      text.line(MessageLine.of("created " + created));
    }
    if (recoveryKey != null) {
      text.line().line("Recovery key (shown only once):").line("  " + recoveryKey);
      text.line(
          "Keep it away from this host. If the host is lost, only this key opens the store or a mirror.");
    }
    for (Login login : logins) {
      text.line().line(login.to().address().toString());
      if (login.authorizedKey() != null) {
        text.line("  As the user on that host, create the store if it is new:")
            .line("    " + login.to().creation())
            .line("  That user's ~/.ssh/authorized_keys needs this line:")
            .line("    " + login.authorizedKey());
      }
      if (login.fingerprint() != null) {
        text.line("  The host's key is unknown. If this fingerprint is right, accept it with:")
            .line("    --set host-key=" + login.fingerprint());
      }
      if (login.error() != null) {
        text.line("  Error: " + MessageLine.of(login.error()));
      }
    }
  }
}
