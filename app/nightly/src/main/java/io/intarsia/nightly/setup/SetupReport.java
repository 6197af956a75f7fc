package io.intarsia.nightly.setup;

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
          "Keep it away from this host. If the host is lost, only this key opens the store or a"
              + " mirror.");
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

  /// @param changed the keys whose values have changed
  /// @param created a new store. The document is printed even if a later step fails
  /// @param recoveryKey its recovery key, if it is encrypted
  /// @param ssh each `ssh://` destination of `push`
  private record NightlySetJson(
      List<String> changed,
      @Nullable String created,
      @Nullable String recoveryKey,
      List<NightlySshJson> ssh) {}

  public Record json() {
    return new NightlySetJson(
        changed, created, recoveryKey, logins.stream().map(NightlySshJson::of).toList());
  }

  /// @param destination the URL
  /// @param fingerprint of a host key that has yet to be accepted
  /// @param error why one of the two keys is unavailable
  /// @param init the command that creates the store on its host
  /// @param authorizedKeys the line that gives this host append-only access
  record NightlySshJson(
      String destination,
      @Nullable String fingerprint,
      @Nullable String error,
      String init,
      @Nullable String authorizedKeys) {
    static NightlySshJson of(Login login) {
      return new NightlySshJson(
          login.to().address().toString(),
          login.fingerprint(),
          login.error(),
          login.to().creation(),
          login.authorizedKey());
    }
  }
}
