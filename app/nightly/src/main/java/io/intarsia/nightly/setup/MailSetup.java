package io.intarsia.nightly.setup;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.MailServer;
import io.intarsia.command.terminal.PasswordInput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.settings.EditedFile;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Puts the SMTP user into the mail server's URL, and the password into a file. */
record MailSetup(SettingsDraft draft, SetupRequest request) {

  /** The mail server's URL without the user. */
  static String server(NightlySettings settings) {
    return settings.get(Key.SMTP).replaceFirst("://.*@", "://");
  }

  static String user(NightlySettings settings) {
    return Objects.requireNonNullElse(URI.create(settings.get(Key.SMTP)).getUserInfo(), "");
  }

  /** Changes and checks the draft. */
  void prepare() throws IOException {
    setServer();
    String password = request.text(SetupRequest.SMTP_PASSWORD);
    if (!password.equals(WrittenText.firstLine(password))) {
      throw new LibraryException(
          "the SMTP password must be one line, and cannot begin or end with a space");
    }
    if (!password.isEmpty()) {
      draft.set(Key.SMTP_PASSWORD_FILE, passwordFile().toString());
    } else if (draft.hasChanged(Key.SMTP) && !request.has(Key.SMTP_PASSWORD_FILE.text())) {
      draft.set(Key.SMTP_PASSWORD_FILE, ""); // it was meant for another server or user
    }
    NightlySettings settings = draft.settings();
    if (password.isEmpty() && !settings.isOn(Key.MAIL) && !draft.hasChanged(Key.SMTP)) {
      return;
    }
    if (password.isEmpty() && settings.isOn(Key.SMTP_PASSWORD_FILE)) {
      password = PasswordInput.choose(Path.of(settings.get(Key.SMTP_PASSWORD_FILE)));
    }
    // The addresses have been checked already.
    Mail.of(
        List.of(), "root@localhost", settings.get(Key.SMTP), password.isEmpty() ? null : password);
  }

  private void setServer() throws LibraryException {
    NightlySettings old = draft.settings();
    String server = request.has(Key.SMTP.text()) ? request.text(Key.SMTP.text()) : server(old);
    String user =
        request.has(SetupRequest.SMTP_USER) ? request.text(SetupRequest.SMTP_USER) : user(old);
    if (server.equals(server(old)) && user.equals(user(old)) && old.isSet(Key.SMTP)) {
      return;
    }
    String url = server.isEmpty() ? "" : MailServer.withScheme(server);
    if (!user.isEmpty() && !url.contains("@")) {
      String login = URLEncoder.encode(user, StandardCharsets.UTF_8).replace("+", "%20");
      url = url.replace("://", "://" + login + "@");
    }
    if (request.has(Key.SMTP.text()) || request.has(SetupRequest.SMTP_USER)) {
      draft.set(Key.SMTP, url);
    }
  }

  private Path passwordFile() {
    return Path.of(draft.path().toString().replaceFirst("\\.toml$", "") + ".smtp-password");
  }

  /** Writes a new password, and returns whether there was one. */
  boolean savePassword() throws IOException {
    String password = request.text(SetupRequest.SMTP_PASSWORD);
    if (!password.isEmpty()) {
      new EditedFile(passwordFile()).save(password + "\n", EditedFile.PRIVATE);
    }
    return !password.isEmpty();
  }
}
