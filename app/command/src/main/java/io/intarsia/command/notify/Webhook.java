package io.intarsia.command.notify;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutboundConnections;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Posts messages to a URL.
 *
 * @param url may contain secrets in its user info, path and query
 */
public record Webhook(String url) implements Channel {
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
    URI uri = URI.create(url);
    return uri.getScheme()
        + "://"
        + uri.getHost()
        + (uri.getPort() < 0 ? "" : ":" + uri.getPort())
        + "/...";
  }

  @Override
  public void send(Message message, OutboundConnections outward) throws IOException {
    request("the webhook", WebhookBody.of(message, url), outward);
  }

  /** Sends a GET request, as monitoring services expect of a job that reports in. */
  public void ping(OutboundConnections outward) throws IOException {
    request("the monitoring service", null, outward);
  }

  /** Checks that the monitoring service is reachable, without sending a request. */
  public void connect(OutboundConnections outward) throws IOException {
    URL to = URI.create(target()).toURL();
    try {
      outward.connect(to);
    } catch (IOException e) {
      throw unreachable("the monitoring service", to, e);
    }
  }

  private LibraryException unreachable(String peer, URL to, IOException e) {
    String why =
        e instanceof UnknownHostException ? "unknown host" : OutboundConnections.reason(to, e);
    return new LibraryException(
        peer + " is not responding: " + why.replace(to.toString(), target()), e);
  }

  private void request(String peer, byte @Nullable [] body, OutboundConnections outward)
      throws IOException {
    URI uri = URI.create(url);
    String login = uri.getUserInfo();
    URL to = URI.create(login == null ? url : url.replaceFirst("//[^/@]*@", "//")).toURL();
    Map<String, String> headers = new HashMap<>(Map.of("User-Agent", "Intarsia"));
    if (body != null) {
      headers.put("Content-Type", "application/json");
    }
    if (login != null) {
      headers.put(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }
    int status;
    String explanation;
    try {
      HttpURLConnection connection =
          body == null ? outward.get(to, headers) : outward.post(to, headers, body);
      status = connection.getResponseCode();
      explanation = explanation(connection);
      connection.disconnect();
    } catch (LibraryException e) {
      throw e;
    } catch (IOException e) {
      throw unreachable(peer, to, e);
    }
    if (status / 100 != 2) {
      throw new LibraryException(peer + " returned status " + status + ": " + explanation);
    }
  }

  /** The first line of an error response, without the secrets of the URL that it may repeat. */
  private String explanation(HttpURLConnection connection) {
    try (InputStream in = connection.getErrorStream()) {
      String text =
          in == null ? "" : new String(in.readNBytes(4096), StandardCharsets.UTF_8).strip();
      String line = text.startsWith("{") ? text.replaceAll("\\s+", " ") : text.split("\\R", 2)[0];
      for (String part :
          (url + "/" + URLDecoder.decode(url, StandardCharsets.UTF_8)).split("[/?&=:@]", -1)) {
        line = part.length() < 4 ? line : line.replace(part, "...");
      }
      return line.isEmpty()
          ? "check its URL"
          : MessageLine.of(line.substring(0, Math.min(200, line.length())));
    } catch (IOException e) {
      return "check its URL";
    }
  }
}
