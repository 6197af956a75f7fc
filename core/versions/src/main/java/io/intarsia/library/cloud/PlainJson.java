package io.intarsia.library.cloud;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Schemaless JSON: maps, lists, strings, {@link Long}, {@link Double}, {@link Boolean} and null.
 */
public final class PlainJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();

  private PlainJson() {}

  /** Parses one document; throws {@link JacksonException} for any other text. */
  public static @Nullable Object read(byte[] document) {
    return MAPPER.readValue(document, Object.class);
  }

  /** Parses an object; throws {@link IllegalArgumentException} for any other text. */
  public static Map<String, @Nullable Object> parse(String text) {
    try {
      return object(MAPPER.readValue(text, Object.class));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @SuppressWarnings("unchecked") // JSON keys are strings
  public static Map<String, @Nullable Object> object(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return (Map<String, @Nullable Object>) map;
    }
    throw new IllegalArgumentException("expected a JSON object");
  }

  /** Zero for anything but an integer. */
  static long number(@Nullable Object value) {
    return value instanceof Long number ? number : 0;
  }

  /** Empty for anything but an array. */
  public static List<String> texts(@Nullable Object value) {
    return value instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of();
  }

  public static String write(@Nullable Object value) {
    return MAPPER.writeValueAsString(value);
  }
}
