package io.intarsia.server.user;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** What a browser does: it keeps cookies, and says which page a form comes from. */
final class Browser implements AutoCloseable {
  private final HttpClient client =
      HttpClient.newBuilder()
          .cookieHandler(new CookieManager())
          .version(HttpClient.Version.HTTP_1_1)
          .build();
  private final String home;
  private final String[] headers;

  /**
   * @param home address of the server, without {@code /} at its end
   * @param headers that a proxy adds to each request, by turns names and values
   */
  Browser(String home, String... headers) {
    this.home = home;
    this.headers = headers;
  }

  /** Opens an address, or a path of the server. */
  HttpResponse<String> open(String address) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(uri(address)));
  }

  /** Opens an address, and those that it leads to. */
  HttpResponse<String> follow(String address) throws IOException, InterruptedException {
    HttpResponse<String> response = open(address);
    while (response.statusCode() / 100 == 3) {
      response = open(response.headers().firstValue("Location").orElseThrow());
    }
    return response;
  }

  /** Sends a form. */
  HttpResponse<String> post(String path, String form) throws IOException, InterruptedException {
    return postFrom(home, path, form);
  }

  /** Sends a form of a page elsewhere. */
  HttpResponse<String> postFrom(String origin, String path, String form)
      throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(uri(path))
            .header("Origin", origin)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  private URI uri(String address) {
    return URI.create(address.startsWith("/") ? home + address : address);
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    client.close();
  }
}
