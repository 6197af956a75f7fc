package io.intarsia.command.notify;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutboundConnections;
import jakarta.mail.Address;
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
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends plain-text e-mail. A password is sent only over TLS, to a server with a valid certificate.
 *
 * @param server {@code smtp://[USER@]HOST[:PORT]}, or {@code smtps://} for implicit TLS
 * @param password that user's password, or null
 */
public record Mail(List<String> to, String from, String server, @Nullable String password)
    implements Channel {
  private static final String REFUSED = "the mail server did not accept the message: ";

  /** Only some recipients were accepted. */
  public static final class PartlySentException extends IOException {
    public final Set<String> reached;

    PartlySentException(String message, Set<String> reached) {
      super(message);
      this.reached = reached;
    }
  }

  /**
   * Validates the settings entered by an administrator.
   *
   * @param address the server's URL; the scheme is optional
   * @throws LibraryException if an address is invalid, or only one of user and password is given
   */
  public static Mail of(List<String> to, String from, String address, @Nullable String password)
      throws LibraryException {
    String server = MailServer.withScheme(address);
    String user =
        NotifySettings.address(
                server,
                "smtp://mail.example.org:587; write @ in a user name as %40",
                "smtp",
                "smtps")
            .getUserInfo();
    if (user != null && user.contains(":")) {
      throw new LibraryException("specify the password separately, not in the mail server URL");
    }
    if ((user == null) != (password == null)) {
      throw new LibraryException(
          user == null
              ? "an SMTP password requires a user name, as in smtp://USER@HOST"
              : "the SMTP user needs a password; enter it again whenever the mail server's URL changes");
    }
    for (String each : to) {
      address(each);
    }
    address(from);
    return new Mail(List.copyOf(to), from, server, password);
  }

  /** The password is only ever sent to the server and user that it was entered for. */
  public @Nullable String passwordFor(String newServer) {
    return MailServer.withScheme(newServer).equals(server) ? password : null;
  }

  public boolean hasDefaultSender() {
    return from.equals(to.getFirst());
  }

  public static InternetAddress address(String text) throws LibraryException {
    try {
      InternetAddress address = new InternetAddress(text, true);
      if (!address.isGroup() && text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        return address;
      }
    } catch (AddressException e) {
      // reported below
    }
    throw new LibraryException(
        "invalid e-mail address '"
            + text
            + "': expected a single ASCII address such as ops@example.org");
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
  public void send(Message message, OutboundConnections outward) throws IOException {
    URI relay = URI.create(server);
    try {
      MimeMessage mail = new MimeMessage(Session.getInstance(properties(relay, message, outward)));
      mail.setFrom(address(from));
      for (String each : to) {
        mail.addRecipient(RecipientType.TO, address(each));
      }
      mail.setHeader("Auto-Submitted", "auto-generated");
      mail.setSubject(message.title(), "UTF-8");
      String link = message.address(List.of());
      mail.setText(message.mailText() + (link == null ? "" : "\n" + link + "\n"), "UTF-8");
      Address[] rest =
          Stream.of(mail.getAllRecipients())
              .filter(each -> !message.reached().contains(each.toString()))
              .toArray(Address[]::new);
      Transport.send(mail, rest, relay.getUserInfo(), password);
    } catch (MessagingException e) {
      Address[] sent = e instanceof SendFailedException part ? part.getValidSentAddresses() : null;
      if (sent != null && sent.length > 0) {
        Set<String> reached = new TreeSet<>(message.reached());
        Stream.of(sent).forEach(each -> reached.add(each.toString()));
        throw new PartlySentException(
            "the mail server rejected some recipients (%s); the message was sent only to %s"
                .formatted(reason(e), String.join(", ", reached)),
            reached);
      }
      throw new LibraryException(REFUSED + reason(e), e);
    }
  }

  private Properties properties(URI relay, Message message, OutboundConnections outward)
      throws IOException {
    boolean isTls = relay.getScheme().equals("smtps");
    boolean hasLogin = password != null;
    int defaultPort = isTls ? 465 : hasLogin ? 587 : 25;
    Properties all = new Properties();
    all.put(
        "mail.from",
        address(from).getAddress()); // otherwise the Message-ID reveals the user of this process
    all.put("mail.smtp.host", relay.getHost().replaceAll("[\\[\\]]", ""));
    all.put(
        "mail.smtp.port", Integer.toString(relay.getPort() < 0 ? defaultPort : relay.getPort()));
    all.put("mail.smtp.connectiontimeout", "20000");
    // RFC 5321, 4.5.3.2: giving up within 10 minutes duplicates mail. But a user awaits a test
    all.put("mail.smtp.timeout", message.isTest() ? "60000" : "600000");
    all.put("mail.smtp.quitwait", "false");
    all.put("mail.smtp.sendpartial", "true");
    all.put("mail.smtp.auth", Boolean.toString(hasLogin));
    all.put(isTls ? "mail.smtp.ssl.enable" : "mail.smtp.starttls.enable", "true");
    all.put("mail.smtp.starttls.required", Boolean.toString(hasLogin && !isTls));
    all.put("mail.smtp.ssl.checkserveridentity", Boolean.toString(isTls || hasLogin));
    if (isTls || hasLogin) {
      all.put("mail.smtp.ssl.socketFactory", outward.tls());
      all.put("mail.smtp.socketFactory.fallback", "false");
    } else {
      all.put("mail.smtp.ssl.trust", "*"); // opportunistic TLS, as between mail servers
    }
    return all;
  }

  /** The cause, and after a semicolon the remedy. */
  private static String tlsFailure(SSLException e) {
    for (Throwable each = e; each != null; each = each.getCause()) {
      if (each instanceof CertificateExpiredException
          || each instanceof CertificateNotYetValidException) {
        return "its certificate has expired or is not valid yet; renew it, or correct this host's clock";
      } else if (each.getCause() == null && each.getClass() == CertificateException.class) {
        return "its certificate is for another name (%s); enter the server's name as the certificate has it"
            .formatted(MessageLine.of(each.getMessage()));
      }
    }
    return e.getCause() instanceof CertificateException
        ? "its certificate is not signed by a CA that this host trusts; install the CA's certificate with update-ca-certificates or update-ca-trust, or name it in SSL_CERT_FILE"
        : "TLS failed (%s); use smtps:// for port 465, and smtp:// for other ports"
            .formatted(MessageLine.of(e.getMessage()));
  }

  /** The remedy in the message of a failure to set up TLS; null for any other failure. */
  public static @Nullable String remedy(String failure) {
    return failure.matches(REFUSED + "(its certificate|TLS failed) .*; .*")
        ? failure.substring(failure.lastIndexOf("; ") + 2)
        : null;
  }

  private static String reason(MessagingException e) {
    Throwable last = e;
    for (Throwable each = e; each != null; each = each.getCause()) {
      if (each instanceof SSLException refused) {
        return tlsFailure(refused);
      }
      last = each;
    }
    return last instanceof UnknownHostException
        ? "unknown host"
        : MessageLine.of(last.getMessage());
  }
}
