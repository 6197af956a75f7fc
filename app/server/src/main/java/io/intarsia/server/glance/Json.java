package io.intarsia.server.glance;

import io.intarsia.library.cloud.PlainJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Reads requests as {@link PlainJson}, and rejects malformed ones. */
final class Json {
  private Json() {}

  /**
   * Reads a document.
   *
   * @throws GlanceException if it is longer than {@code maxBytes} or is not valid JSON
   */
  static @Nullable Object read(InputStream in, int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new GlanceException(413, "the request is longer than " + maxBytes + " bytes");
    }
    return parse(bytes);
  }

  static Map<String, @Nullable Object> object(String text) throws IOException {
    return asObject(parse(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Casts a value to a JSON object.
   *
   * @throws GlanceException if it is not one
   */
  @SuppressWarnings("unchecked") // JSON keys are strings
  static Map<String, @Nullable Object> asObject(@Nullable Object value) throws GlanceException {
    if (value instanceof Map<?, ?> map) {
      return (Map<String, @Nullable Object>) map;
    }
    throw GlanceException.malformed("expected a JSON object");
  }

  private static @Nullable Object parse(byte[] document) throws IOException {
    try {
      return PlainJson.read(document);
    } catch (JacksonException e) {
      throw GlanceException.malformed("the request is not valid JSON: " + e.getOriginalMessage());
    }
  }

  static String write(@Nullable Object value) {
    return PlainJson.write(value);
  }
}
