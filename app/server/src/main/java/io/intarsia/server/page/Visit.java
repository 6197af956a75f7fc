package io.intarsia.server.page;

import io.intarsia.command.BuildInfo;
import io.intarsia.library.LocalServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.alert.Invocation;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.upload.Uploads;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;

/** One page request: its parameters, the library with the user's permissions, and the response. */
public record Visit(
    Request request,
    Response response,
    Map<String, String> parts,
    Form form,
    LocalServices library,
    Principal user,
    Jobs jobs,
    Uploads uploads) {
  public String part(String name) {
    return parts.getOrDefault(name, "");
  }

  /** The version named in the URL, by number, {@code latest} or {@code default}. */
  public ImageReference version() throws IOException {
    return version("image", "version");
  }

  /** The version named by two other path parameters. */
  ImageReference version(String image, String number) throws IOException {
    String version = part(number);
    return ImageReference.parse(part(image) + (version.equals("default") ? "" : "@" + version));
  }

  @Nullable String query(String name) throws MalformedMessageException {
    try {
      return Request.extractQueryParameters(request).getValue(name);
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("malformed URL: " + e.getMessage());
    }
  }

  /** A trimmed query parameter; "" if it is absent. */
  public String value(String name) throws MalformedMessageException {
    String value = query(name);
    return value == null ? "" : value.strip();
  }

  /** A non-negative query parameter; 0 if it is absent. */
  int number(String name) throws MalformedMessageException {
    String value = query(name);
    try {
      return value == null || value.isEmpty() ? 0 : Integer.parseUnsignedInt(value);
    } catch (NumberFormatException e) {
      throw new MalformedMessageException("'" + name + "' must be a number, not '" + value + "'");
    }
  }

  /** This page's URL with one query parameter replaced. */
  String urlWith(String name, Object value) {
    PageUrl address = PageUrl.of();
    String path = ServerUrl.path(request.getHttpURI().getPath());
    for (Fields.Field field : Request.extractQueryParameters(request)) {
      if (!field.getName().equals(name)) {
        address.with(field.getName(), field.getValue());
      }
    }
    return path + address.with(name, value).inside().substring(1);
  }

  /** A trimmed form field; "" if it is absent. */
  public String form(String name) {
    return form.text(name);
  }

  /**
   * Renders a page, with status 200 unless an error status has been set.
   *
   * @param template its name in {@code src/main/jte}; it must have a {@code frame} parameter
   * @param values its other parameters
   */
  public void show(String title, String template, Map<String, ?> values) throws IOException {
    Map<String, Object> all = new HashMap<>(values);
    String path = request.getHttpURI().getPath();
    String server = ServerUrl.of(request, "");
    boolean isCluster = library.hosts().here() != null;
    all.put(
        "frame",
        new Frame(
            title,
            user,
            path,
            server,
            value("q"),
            BuildInfo.read().version(),
            isCluster,
            Invocation.of(library, server),
            form));
    send(response, Math.max(response.getStatus(), HttpStatus.OK_200), template, all);
  }

  /** Redirects, as after every change. */
  public void redirect(PageUrl to) {
    redirect(response, to);
  }

  static void redirect(Response response, PageUrl to) {
    response.setStatus(HttpStatus.SEE_OTHER_303);
    response.getHeaders().put(HttpHeader.LOCATION, to.toString());
  }

  /** Sends a page with security headers that block injected scripts. */
  public static void send(
      Response response, int status, String template, Map<String, Object> values)
      throws IOException {
    byte[] page = Templates.render(template, values).getBytes(StandardCharsets.UTF_8);
    response.setStatus(status);
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "text/html; charset=utf-8")
        .put(HttpHeader.CONTENT_LENGTH, page.length)
        .put(
            "Content-Security-Policy",
            "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';"
                + " frame-ancestors 'none'")
        .put("X-Content-Type-Options", "nosniff")
        .put("Referrer-Policy", "same-origin")
        .put(HttpHeader.CACHE_CONTROL, "no-store");
    try (OutputStream out = Content.Sink.asOutputStream(response)) {
      out.write(page);
    }
  }
}
