package io.intarsia.command.notify;

import io.intarsia.library.error.LibraryException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The parts of a mail server's URL, as the fields of a form. A part that is not given is empty.
 *
 * @param host may also be {@code HOST:PORT}, or a whole URL that overrides the other parts
 * @param isTls whether the connection starts with TLS, rather than with STARTTLS
 */
public record MailServer(String host, String port, String user, boolean isTls) {
  public static final MailServer NONE = new MailServer("", "", "", false);

  /** The port for implicit TLS (RFC 8314). */
  private static final String TLS_PORT = ":465";

  public static MailServer of(Mail mail) {
    URI url = URI.create(mail.server());
    return new MailServer(
        url.getHost(),
        url.getPort() < 0 ? "" : Integer.toString(url.getPort()),
        Objects.requireNonNullElse(url.getUserInfo(), ""),
        url.getScheme().equals("smtps"));
  }

  /** Adds the scheme to {@code [USER@]HOST[:PORT]}. */
  public static String withScheme(String text) {
    return text.contains("://") ? text : (text.endsWith(TLS_PORT) ? "smtps://" : "smtp://") + text;
  }

  public String url() throws LibraryException {
    if (host.isEmpty()) {
      throw new LibraryException("enter the host name of the mail server");
    }
    if (!port.matches("\\d{0,5}")) {
      throw new LibraryException("the mail server's port must be a number, such as 587");
    }
    if (host.contains("://")) {
      return host;
    }
    String login = URLEncoder.encode(user, StandardCharsets.UTF_8).replace("+", "%20");
    boolean hasPort = port.isEmpty() || host.matches(".*:\\d+");
    String authority = (user.isEmpty() ? "" : login + "@") + host + (hasPort ? "" : ":" + port);
    return isTls ? "smtps://" + authority : withScheme(authority);
  }
}
