package io.intarsia.server.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** The web UI's static files, served without authentication. */
final class Asset {
  private static final String PREFIX = "/assets/";
  private static final Map<String, String> TYPES =
      Map.of(
          "style.css",
          "text/css; charset=utf-8",
          "tools.css",
          "text/css; charset=utf-8",
          "icon.svg",
          "image/svg+xml",
          "times.js",
          "text/javascript; charset=utf-8",
          "upload.js",
          "text/javascript; charset=utf-8");

  private Asset() {}

  /**
   * Sends the requested file.
   *
   * @return whether the request was for an asset
   */
  static boolean send(Request request, Response response) throws IOException {
    String path = request.getHttpURI().getPath();
    String name = path.startsWith(PREFIX) ? path.substring(PREFIX.length()) : "";
    String type = TYPES.get(name);
    InputStream in = type == null ? null : Asset.class.getResourceAsStream(name);
    if (in == null) {
      return false;
    }
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, type)
        .put(HttpHeader.CACHE_CONTROL, "max-age=300");
    try (in;
        OutputStream out = Content.Sink.asOutputStream(response)) {
      in.transferTo(out);
    }
    return true;
  }
}
