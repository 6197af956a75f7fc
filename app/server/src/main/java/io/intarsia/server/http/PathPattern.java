package io.intarsia.server.http;

import io.intarsia.library.reference.NameBytes;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Which paths of addresses are meant.
 *
 * @param parts each is a text, or {@code {name}}, which takes one part; the last may be {@code
 *     {name...}}, which takes all that are left
 */
public record PathPattern(List<String> parts) {

  public PathPattern {
    parts = List.copyOf(parts);
    for (String part : parts) {
      if (part.startsWith("{")) {
        Parameter.ofPath(name(part));
      }
    }
  }

  /** A pattern such as {@code images/{image}/files/{path...}}. */
  public static PathPattern of(String pattern) {
    return new PathPattern(List.of(pattern.split("/")));
  }

  /**
   * The parts of a request's path, each decoded by itself: an encoded slash stays in its part.
   * Bytes that are no UTF-8 are kept as {@link NameBytes} does it, for names of files.
   *
   * @throws MalformedMessageException if the encoding is damaged
   */
  public static List<String> parts(Request request) throws MalformedMessageException {
    List<String> parts = new ArrayList<>();
    try {
      for (String part : request.getHttpURI().getPath().substring(1).split("/", -1)) {
        String decoded = NameBytes.decode(bytes(part));
        if (decoded.equals(".") || decoded.equals("..")) {
          // others take them for steps, and would check another address than is answered
          throw new MalformedMessageException("the URL path must not contain '.' or '..' segments");
        }
        parts.add(decoded);
      }
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("malformed URL: " + e.getMessage());
    }
    return parts;
  }

  private static byte[] bytes(String encoded) {
    byte[] bytes = encoded.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '%') {
        String digits =
            new String(bytes, i + 1, Math.min(2, bytes.length - i - 1), StandardCharsets.UTF_8);
        bytes[length++] = HexFormat.of().parseHex(digits.isEmpty() ? "%" : digits)[0];
        i += 2;
      } else {
        bytes[length++] = bytes[i];
      }
    }
    return Arrays.copyOf(bytes, length);
  }

  /**
   * What the named parts stand for in an address.
   *
   * @param path decoded parts
   * @return null if it is another address
   * @throws MalformedMessageException if one of them cannot be what it stands for
   */
  public @Nullable Map<String, String> match(List<String> path) throws MalformedMessageException {
    Map<String, String> taken = take(path);
    if (taken != null) {
      for (Map.Entry<String, String> part : taken.entrySet()) {
        Parameter.ofPath(part.getKey()).check(part.getValue());
      }
    }
    return taken;
  }

  private @Nullable Map<String, String> take(List<String> path) {
    Map<String, String> taken = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      if (part.endsWith("...}")) {
        int from = Math.min(i, path.size());
        taken.put(name(part), String.join("/", path.subList(from, path.size())));
        return taken;
      }
      if (i >= path.size()) {
        return null;
      }
      if (part.startsWith("{")) {
        taken.put(name(part), path.get(i));
      } else if (!part.equals(path.get(i))) {
        return null;
      }
    }
    return parts.size() == path.size() ? taken : null;
  }

  private static String name(String part) {
    return part.substring(1, part.length() - 1).replace("...", "");
  }
}
