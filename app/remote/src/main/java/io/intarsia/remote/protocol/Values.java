package io.intarsia.remote.protocol;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Maps values to JSON by type: records by component, lists, sets, maps with string keys, enums,
 * numbers, strings, bytes in base64, and version references as users write them. No other types are
 * supported, so a message can only instantiate what a listed operation takes.
 *
 * <p>A missing component is null, zero or empty, because the peer may be older.
 */
enum Values {
  /** Skips the keys that a record lacks, because the writer may be newer. */
  LENIENT,
  /** Refuses them, as a server must. */
  STRICT;

  static void write(JsonGenerator out, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Double number -> out.writeNumber(number);
      case Boolean flag -> out.writeBoolean(flag);
      case byte[] bytes -> out.writeBinary(bytes);
      case Enum<?> constant -> out.writeString(constant.name());
      case ImageReference _, LocalDate _, Instant _ -> out.writeString(value.toString());
      case Collection<?> elements -> writeArray(out, elements);
      case Map<?, ?> map -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          out.writeName(String.valueOf(entry.getKey()));
          write(out, entry.getValue());
        }
        out.writeEndObject();
      }
      case ProvenanceNode root -> writeArray(out, FlatProvenance.of(root));
      case Record composed -> RecordShape.of(composed.getClass()).write(out, composed);
      default ->
          throw new LibraryException("a " + value.getClass() + " cannot be sent to another host");
    }
  }

  private static void writeArray(JsonGenerator out, Collection<?> elements) throws IOException {
    out.writeStartArray();
    for (Object element : elements) {
      write(out, element);
    }
    out.writeEndArray();
  }

  /**
   * Reads the value that starts at the parser's next token.
   *
   * @throws MalformedMessageException if it does not have this type
   */
  @Nullable Object read(JsonParser in, Type type) throws IOException {
    in.nextToken();
    return readCurrent(in, type);
  }

  @Nullable Object readCurrent(JsonParser in, Type type) throws IOException {
    JsonToken token = in.currentToken();
    if (token == JsonToken.VALUE_NULL) {
      return missing(type);
    }
    if (type instanceof ParameterizedType generic) {
      return readGeneric(in, generic);
    }
    if (!(type instanceof Class<?> plain)) {
      throw new IllegalArgumentException("unsupported message type: " + type);
    }
    if (plain == ProvenanceNode.class) {
      return readProvenance(in);
    }
    if (plain.isRecord() && plain != ImageReference.class) {
      require(in, token == JsonToken.START_OBJECT, type);
      return RecordShape.of(plain).read(in, this);
    }
    if (plain == boolean.class || plain == Boolean.class) {
      require(in, token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE, type);
      return in.getBooleanValue();
    }
    return isNumber(plain) ? readNumber(in, plain) : readText(in, plain);
  }

  private ProvenanceNode readProvenance(JsonParser in) throws IOException {
    require(in, in.currentToken() == JsonToken.START_ARRAY, ProvenanceNode.class);
    List<FlatProvenance> nodes = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      nodes.add((FlatProvenance) RecordShape.of(FlatProvenance.class).read(in, this));
    }
    return FlatProvenance.tree(nodes);
  }

  private static boolean isNumber(Class<?> type) {
    return type == int.class
        || type == Integer.class
        || type == long.class
        || type == Long.class
        || type == double.class
        || type == Double.class;
  }

  private static Object readNumber(JsonParser in, Class<?> type) throws IOException {
    JsonToken token = in.currentToken();
    if (type == double.class || type == Double.class) {
      require(in, token != null && token.isNumeric(), type);
      return in.getDoubleValue();
    }
    require(in, token == JsonToken.VALUE_NUMBER_INT, type);
    if (type == int.class || type == Integer.class) {
      return in.getIntValue();
    }
    return in.getLongValue();
  }

  private Object readText(JsonParser in, Class<?> type) throws IOException {
    require(in, in.currentToken() == JsonToken.VALUE_STRING, type);
    if (type == byte[].class) {
      return in.getBinaryValue();
    }
    String text = in.getString();
    if (type == String.class) {
      return text;
    }
    if (type == ImageReference.class) {
      return ImageReference.parse(text);
    }
    try {
      if (type == LocalDate.class) {
        return LocalDate.parse(text);
      }
      if (type == Instant.class) {
        return Instant.parse(text);
      }
    } catch (DateTimeException e) {
      throw new MalformedMessageException("invalid timestamp '" + text + "'", e);
    }
    for (Object constant : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
      if (((Enum<?>) constant).name().equals(text)) {
        return constant;
      }
    }
    if (type.isEnum() && this == STRICT) {
      throw Compatibility.unknownOption(text);
    }
    // This includes paths: a peer must not name files on another host.
    throw new MalformedMessageException(
        "values of type " + type.getSimpleName() + " cannot be sent");
  }

  private Object readGeneric(JsonParser in, ParameterizedType type) throws IOException {
    Type[] parameters = type.getActualTypeArguments();
    if (type.getRawType() == Map.class) {
      require(in, in.currentToken() == JsonToken.START_OBJECT, type);
      Map<String, @Nullable Object> map = new LinkedHashMap<>();
      while (in.nextToken() != JsonToken.END_OBJECT) {
        String key = in.currentName();
        map.put(key, read(in, parameters[1]));
      }
      return map;
    }
    require(in, in.currentToken() == JsonToken.START_ARRAY, type);
    Collection<@Nullable Object> elements =
        type.getRawType() == Set.class ? new LinkedHashSet<>() : new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      elements.add(readCurrent(in, parameters[0]));
    }
    return elements;
  }

  static void require(JsonParser in, boolean condition, Type type) throws IOException {
    if (!condition) {
      throw new MalformedMessageException(
          "protocol error: expected " + type.getTypeName() + ", got " + in.currentToken());
    }
  }

  /** The default for a value that was not sent. */
  static @Nullable Object missing(Type type) {
    if (type instanceof ParameterizedType generic) {
      return generic.getRawType() == Map.class
          ? Map.of()
          : generic.getRawType() == Set.class ? Set.of() : List.of();
    }
    return type instanceof Class<?> plain && plain.isPrimitive() && plain != void.class
        ? Array.get(Array.newInstance(plain, 1), 0)
        : null;
  }
}
