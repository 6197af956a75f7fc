package io.intarsia.server.notify;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutwardConnections;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages as plain e-mail. A password travels only by TLS, to a server with a valid
 * certificate.
 *
 * @param server {@code smtp://[USER@]HOST[:PORT]}, or {@code smtps://} for TLS from the first byte
 * @param password of that user, or null
 */
public record Mail(List<String> to, String from, String server, @Nullable String password)
    implements Channel {
  private static final String PATIENCE_MILLIS = "20000";

  /**
   * Checks what an administrator has typed.
   *
   * @throws LibraryException if an address is none, or user and password do not go together
   */
  public static Mail of(List<String> to, String from, String server, @Nullable String password)
      throws LibraryException {
    String user =
        NotifySettings.address(
                server,
                "smtp://mail.example.org:587; write @ in a user's name as %40",
                "smtp",
                "smtps")
            .getUserInfo();
    if (user != null && user.contains(":")) {
      throw new LibraryException(
          "leave the password out of the address, and give it with --smtp-password-file FILE");
    }
    if ((user == null) != (password == null)) {
      throw new LibraryException(
          "a user, as in smtp://USER@HOST:587, and --smtp-password-file need each other");
    }
    for (String each : to) {
      address(each);
    }
    address(from);
    return new Mail(List.copyOf(to), from, server, password);
  }

  private static InternetAddress address(String text) throws LibraryException {
    try {
      InternetAddress address = new InternetAddress(text, true);
      if (!address.isGroup() && text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        return address;
      }
    } catch (AddressException e) {
      // said below
    }
    throw new LibraryException(
        "'" + text + "' is not one e-mail address in ASCII, as in ops@example.org");
  }

  @Override
  public String name() {
    return "mail";
  }

  @Override
  public String target() {
    return String.join(", ", to) + " through " + server;
  }

  @Override
  public void send(Message message, OutwardConnections outward) throws IOException {
    URI relay = URI.create(server);
    try {
      MimeMessage mail = new MimeMessage(Session.getInstance(properties(relay, outward)));
      mail.setFrom(address(from));
      for (String each : to) {
        mail.addRecipient(RecipientType.TO, address(each));
      }
      mail.setSentDate(Date.from(Instant.now()));
      mail.setHeader("Auto-Submitted", "auto-generated");
      mail.setSubject(message.title(), "UTF-8");
      String link = message.address(List.of());
      mail.setText(message.text() + (link == null ? "" : "\n" + link + "\n"), "UTF-8");
      Transport.send(mail, relay.getUserInfo(), password);
    } catch (MessagingException e) {
      // Another try would repeat the message to those who have it.
      boolean isPartial =
          e instanceof SendFailedException failed
              && failed.getValidSentAddresses() != null
              && failed.getValidSentAddresses().length > 0;
      if (!isPartial || message.isTest()) {
        throw new LibraryException("the mail server did not take the message: " + reason(e), e);
      }
    }
  }

  private Properties properties(URI relay, OutwardConnections outward) throws IOException {
    boolean isTls = relay.getScheme().equals("smtps");
    boolean hasLogin = password != null;
    int usualPort = isTls ? 465 : hasLogin ? 587 : 25;
    Properties all = new Properties();
    all.put(
        "mail.from",
        address(from).getAddress()); // else the Message-ID names the user of this process
    all.put("mail.smtp.host", relay.getHost().replaceAll("[\\[\\]]", ""));
    all.put("mail.smtp.port", Integer.toString(relay.getPort() < 0 ? usualPort : relay.getPort()));
    all.put("mail.smtp.connectiontimeout", PATIENCE_MILLIS);
    all.put("mail.smtp.timeout", PATIENCE_MILLIS);
    all.put("mail.smtp.sendpartial", "true");
    all.put("mail.smtp.auth", Boolean.toString(hasLogin));
    all.put(isTls ? "mail.smtp.ssl.enable" : "mail.smtp.starttls.enable", "true");
    all.put("mail.smtp.starttls.required", Boolean.toString(hasLogin && !isTls));
    all.put("mail.smtp.ssl.checkserveridentity", Boolean.toString(isTls || hasLogin));
    if (isTls || hasLogin) {
      all.put("mail.smtp.ssl.socketFactory", outward.tls());
      all.put("mail.smtp.socketFactory.fallback", "false");
    } else {
      all.put("mail.smtp.ssl.trust", "*"); // as between mail servers: any TLS is better than none
    }
    return all;
  }

  private static String reason(MessagingException e) {
    Throwable last = e;
    for (Throwable each = e; each != null; each = each.getCause()) {
      if (each instanceof SSLException) {
        return "TLS failed; SSL_CERT_FILE may name the authority of its certificate: "
            + each.getMessage();
      }
      last = each;
    }
    return last instanceof UnknownHostException
        ? "its host is unknown"
        : MessageLine.of(last.getMessage());
  }
}
