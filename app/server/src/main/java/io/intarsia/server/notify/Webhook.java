package io.intarsia.server.notify;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutwardConnections;
import io.intarsia.server.attention.Concern;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Posts messages as JSON. Chat services display {@code text}; other receivers read {@code
 * concerns}.
 *
 * @param url may contain secrets in its user info, path and query
 */
public record Webhook(String url) implements Channel {
  private static final int MAX_CONCERNS = 500;

  /**
   * Validates the URL.
   *
   * @throws LibraryException if it is invalid
   */
  public static Webhook of(String url) throws LibraryException {
    NotifySettings.address(url, "https://chat.example.org/hooks/abc", "http", "https");
    return new Webhook(url);
  }

  @Override
  public String name() {
    return "webhook";
  }

  @Override
  public String target() {
    URI address = URI.create(url);
    return address.getScheme()
        + "://"
        + address.getHost()
        + (address.getPort() < 0 ? "" : ":" + address.getPort())
        + "/...";
  }

  @Override
  public void send(Message message, OutwardConnections outward) throws IOException {
    byte[] body = body(message);
    URI address = URI.create(url);
    String login = address.getUserInfo();
    URL to = URI.create(login == null ? url : url.replaceFirst("//[^/@]*@", "//")).toURL();
    HttpURLConnection connection = outward.open(to);
    int status;
    try {
      connection.setRequestMethod("POST");
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setRequestProperty("User-Agent", "Intarsia");
      if (login != null) {
        connection.setRequestProperty(
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
      }
      connection.setDoOutput(true);
      // with a fixed length, Java does not silently resend the request
      connection.setFixedLengthStreamingMode(body.length);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
      status = connection.getResponseCode();
    } catch (IOException e) {
      String why =
          e instanceof UnknownHostException ? "unknown host" : OutwardConnections.reason(to, e);
      throw new LibraryException(
          "the webhook is not responding: " + why.replace(to.toString(), target()), e);
    } finally {
      connection.disconnect();
    }
    if (status / 100 != 2) {
      throw new LibraryException("the webhook returned status " + status + ": check its URL");
    }
  }

  private static byte[] body(Message message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonOutput json = new JsonOutput(bytes)) {
      json.object()
          .put("title", message.title())
          .put("text", chat(message))
          .put("test", message.isTest())
          .put("count", message.concerns().size())
          .array("concerns");
      for (Concern each :
          message.concerns().stream()
              .sorted(Comparator.comparing(Concern::kind))
              .limit(MAX_CONCERNS)
              .toList()) {
        json.object()
            .put("kind", each.kind().word())
            .put("key", each.key())
            .put("subject", each.subject())
            .put("text", each.text())
            .put("command", each.command())
            .put("url", message.address(each.page()))
            .endObject();
      }
      json.endArray().endObject();
    }
    return bytes.toByteArray();
  }

  /**
   * User-supplied text goes in a code block that it cannot close, so it cannot create mentions or
   * links.
   */
  private static String chat(Message message) {
    String plain =
        message
            .text()
            .replace('`', '\'')
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;");
    return message.title()
        + "\n```\n"
        + plain
        + "```\n"
        + Objects.requireNonNullElse(message.address(List.of()), "");
  }
}
