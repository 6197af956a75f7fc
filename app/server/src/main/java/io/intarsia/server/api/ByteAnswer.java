package io.intarsia.server.api;

import io.intarsia.bytes.ByteSource;
import io.intarsia.server.http.RequestMethod;
import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * Sends bytes with support for range and conditional requests, so that a download can resume, or
 * restart if the content has changed.
 */
public final class ByteAnswer {
  private static final int STEP_BYTES = 1 << 20;
  public static final String BINARY = "application/octet-stream";
  private static final Pattern TAG = Pattern.compile("(W/|)(\"[^\"]*\")");

  private ByteAnswer() {}

  /** Sends the response. The identity is the entity tag, and must change whenever the bytes do. */
  public static void send(Response response, ByteSource bytes, String identity, String type)
      throws IOException {
    Request request = response.getRequest();
    String tag = '"' + identity + '"';
    HttpFields.Mutable headers = response.getHeaders();
    headers.put(HttpHeader.ACCEPT_RANGES, "bytes");
    headers.put(HttpHeader.ETAG, tag);
    if (request.getHeaders().get("If-Match") != null && !isNamed(request, "If-Match", tag, true)) {
      response.setStatus(HttpStatus.PRECONDITION_FAILED_412);
      return;
    }
    if (isNamed(request, "If-None-Match", tag, false)) {
      response.setStatus(HttpStatus.NOT_MODIFIED_304);
      return;
    }
    ByteRange range = range(request, tag, bytes.size());
    if (range != null && range.isEmpty()) {
      response.setStatus(HttpStatus.RANGE_NOT_SATISFIABLE_416);
      headers.put(HttpHeader.CONTENT_RANGE, "bytes */" + bytes.size());
      return;
    }
    long from = range == null ? 0 : range.from();
    long to = range == null ? bytes.size() : range.to();
    headers.put(HttpHeader.CONTENT_TYPE, type);
    headers.put(HttpHeader.CONTENT_LENGTH, to - from);
    if (range != null) {
      response.setStatus(HttpStatus.PARTIAL_CONTENT_206);
      headers.put(HttpHeader.CONTENT_RANGE, "bytes " + from + "-" + (to - 1) + "/" + bytes.size());
    }
    if (!RequestMethod.isHead(request)) {
      copy(bytes, from, to, Content.Sink.asOutputStream(response));
    }
  }

  /**
   * Whether a conditional header matches the entity tag, in a list or by {@code *} (RFC 9110,
   * section 13.1).
   *
   * @param isStrict whether to use strong comparison, which rejects tags that a proxy marked as
   *     weak
   */
  private static boolean isNamed(Request request, String header, String tag, boolean isStrict) {
    String given = String.join(",", request.getHeaders().getValuesList(header));
    return given.strip().equals("*")
        || TAG.matcher(given)
            .results()
            .anyMatch(each -> each.group(2).equals(tag) && (each.group(1).isEmpty() || !isStrict));
  }

  private static @Nullable ByteRange range(Request request, String tag, long size) {
    String wanted = request.getHeaders().get("Range");
    String condition = request.getHeaders().get("If-Range");
    return wanted == null || (condition != null && !condition.equals(tag))
        ? null
        : ByteRange.asked(wanted, size);
  }

  public static void copy(ByteSource bytes, long from, long to, OutputStream out)
      throws IOException {
    byte[] step = new byte[(int) Math.min(STEP_BYTES, to - from)];
    for (long at = from; at < to; at += step.length) {
      int length = (int) Math.min(step.length, to - at);
      bytes.read(at, step, 0, length);
      out.write(step, 0, length);
    }
    out.flush();
  }
}
