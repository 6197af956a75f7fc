package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A server with one user, for tests that read its pages and send their forms. */
public final class PageVisitor implements AutoCloseable {
  private static final Pattern HIDDEN =
      Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\"");

  private final HttpClient client = HttpClient.newHttpClient();
  private final LibraryServer server;

  public PageVisitor(Library library, Principal user) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        LibraryServer.start(
            LocalServices.of(library),
            new ServerSettings(null, any, null, null, List.of()),
            _ -> user,
            _ -> {},
            null);
  }

  private HttpRequest.Builder request(String address) {
    return HttpRequest.newBuilder(URI.create(url() + address));
  }

  public String url() {
    return "http://127.0.0.1:" + server.port();
  }

  /** Sends one request, without retries. */
  public HttpResponse<String> get(String address) throws Exception {
    return client.send(request(address).build(), BodyHandlers.ofString());
  }

  public HttpResponse<String> get(String address, String header, String value) throws Exception {
    return send(request(address).header(header, value).build());
  }

  /** Retries on 503, which the server returns if the database is slow on a busy machine. */
  private HttpResponse<String> send(HttpRequest request) throws Exception {
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    for (int i = 0; i < 30 && response.statusCode() == 503; i++) {
      response = client.send(request, BodyHandlers.ofString());
    }
    return response;
  }

  HttpResponse<String> send(
      String method, String address, String type, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        request(address).header("Content-Type", type).method(method, BodyPublishers.ofString(body));
    return send((headers.length == 0 ? request : request.headers(headers)).build());
  }

  /** Sends an API request that must succeed, and returns the response's body. */
  String call(String method, String address, String type, String body, String... headers)
      throws Exception {
    HttpResponse<String> response = send(method, address, type, body, headers);
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
    return response.body();
  }

  public String page(String address) throws Exception {
    HttpResponse<String> response = send(request(address).build());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  /** Reloads a page until its background work has ended. */
  public String finishedPage(String address) throws Exception {
    String page = page(address);
    while (page.contains("This page refreshes automatically")) {
      page = page(address);
    }
    return page;
  }

  /** A page's text, without markup. */
  public String text(String address) throws Exception {
    return page(address).replaceAll("(?s)^.*<main|<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  /** The hidden fields of a page, as a browser sends them. */
  public String form(String address) throws Exception {
    return HIDDEN
        .matcher(page(address))
        .results()
        .map(field -> field.group(1) + "=" + field.group(2))
        .collect(Collectors.joining("&"));
  }

  /** Returns the redirect target, or else the error page. */
  public String post(String address, String form) throws Exception {
    HttpResponse<String> response =
        send(
            request(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form))
                .build());
    return response.headers().firstValue("Location").orElse(response.body());
  }

  /** Waits for a job to finish, and returns the text of its page. */
  public String ended(String job) throws Exception {
    String text = text(job);
    while (text.contains("Cancel job")) {
      Thread.sleep(50);
      text = text(job);
    }
    return text;
  }

  @Override
  public void close() throws IOException {
    client.close();
    server.close();
  }
}
