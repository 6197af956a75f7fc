package io.intarsia.server.glance;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Schemaless JSON: maps, lists, strings, {@link Long}, {@link Double}, {@link Boolean} and null.
 */
final class Json {
  private static final JsonFactory JSON = JsonFactory.builder().build();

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
    return parse(JSON.createParser(ObjectReadContext.empty(), bytes));
  }

  static Map<String, @Nullable Object> object(String text) throws IOException {
    return asObject(parse(JSON.createParser(ObjectReadContext.empty(), text)));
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

  private static @Nullable Object parse(JsonParser in) throws IOException {
    try (in) {
      in.nextToken();
      Object value = value(in);
      if (in.nextToken() != null) {
        throw GlanceException.malformed("the request has more than one JSON document");
      }
      return value;
    } catch (JacksonException e) {
      throw GlanceException.malformed("the request is not valid JSON: " + e.getOriginalMessage());
    }
  }

  private static @Nullable Object value(JsonParser in) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
          String key = in.currentName();
          in.nextToken();
          map.put(key, value(in));
        }
        yield map;
      }
      case START_ARRAY -> {
        List<@Nullable Object> list = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          list.add(value(in));
        }
        yield list;
      }
      case VALUE_STRING -> in.getString();
      case VALUE_NUMBER_INT -> in.getLongValue();
      case VALUE_NUMBER_FLOAT -> in.getDoubleValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case null, default -> throw GlanceException.malformed("expected a JSON document");
    };
  }

  static String write(@Nullable Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      write(out, value);
    }
    return text.toString();
  }

  private static void write(JsonGenerator out, @Nullable Object value) {
    switch (value) {
      case null -> out.writeNull();
      case Map<?, ?> map -> {
        out.writeStartObject();
        map.forEach((key, element) -> {
          out.writeName(String.valueOf(key));
          write(out, element);
        });
        out.writeEndObject();
      }
      case Iterable<?> list -> {
        out.writeStartArray();
        list.forEach(element -> write(out, element));
        out.writeEndArray();
      }
      case Boolean truth -> out.writeBoolean(truth);
      case Double number -> out.writeNumber(number);
      case Number number -> out.writeNumber(number.longValue());
      default -> out.writeString(value.toString());
    }
  }
}
