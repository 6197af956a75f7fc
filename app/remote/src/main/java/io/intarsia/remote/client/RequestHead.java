package io.intarsia.remote.client;

import io.intarsia.remote.protocol.Wire;
import java.nio.charset.StandardCharsets;

/** The head of an HTTP request that calls an operation (RFC 9112). */
final class RequestHead {
  private RequestHead() {}

  /**
   * Encodes the request line and headers.
   *
   * @param more additional headers, which must specify the body's length or framing
   */
  static byte[] of(Connections connections, String path, String... more) {
    ServerAccess access = connections.access();
    ServerAddress address = access.address();
    StringBuilder head = new StringBuilder();
    head.append("POST ")
        .append(access.target())
        .append(path)
        .append(" HTTP/1.1\r\nHost: ")
        .append(address.authority())
        .append(access.proxyHeaders());
    if (access.token() != null) {
      head.append("\r\nAuthorization: Bearer ").append(access.token());
    }
    if (connections.wantsCompression()) {
      head.append("\r\n" + Wire.ACCEPTS_HEADER + ": " + Wire.ZSTD);
    }
    if (!address.isHttp()) {
      head.append("\r\nConnection: close");
    }
    for (String header : more) {
      head.append("\r\n").append(header);
    }
    head.append("\r\nContent-Type: application/x-ndjson\r\n\r\n");
    return head.toString().getBytes(StandardCharsets.US_ASCII);
  }
}
