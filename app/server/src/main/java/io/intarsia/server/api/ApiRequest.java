package io.intarsia.server.api;

import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.http.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * One request to the API.
 *
 * @param parts what the named parts of the address stand for
 * @param query values by name, each at least one
 */
record ApiRequest(
    Request request,
    Response response,
    Answer answer,
    Map<String, String> parts,
    Map<String, List<String>> query,
    ApiServices services) {

  /** A named part of the address. */
  String part(String name) {
    return parts.getOrDefault(name, "");
  }

  /** The first value of the query under this name, or null. */
  @Nullable String query(String name) {
    List<String> values = query.get(name);
    return values == null ? null : values.getFirst();
  }

  @Nullable String header(String name) {
    return request.getHeaders().get(name);
  }

  InputStream body() {
    return Content.Source.asInputStream(request);
  }

  /** A whole number, as headers and addresses have it. */
  static long number(@Nullable String text, String what) throws MalformedMessageException {
    if (text == null || !text.matches("\\d{1,18}")) {
      throw new MalformedMessageException(
          text == null ? what + " is missing" : what + " must be a number, not '" + text + "'");
    }
    return Long.parseLong(text);
  }

  /** Does something as the user who sent the request. */
  void enter(boolean isLong, io.intarsia.server.http.Entrance.Work work) throws IOException {
    services.entrance().enter(request, isLong, work);
  }
}
