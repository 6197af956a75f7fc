package io.intarsia.packages.filter;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON value that knows its place in a file. Reading it as the wrong type is an error.
 *
 * @param pointer its JSON Pointer (RFC 6901)
 */
record JsonValue(String file, String pointer, JsonNode node) {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  static JsonValue parse(String file, String text) throws IOException {
    try {
      return new JsonValue(file, "", MAPPER.readTree(text));
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      String place = at == null ? "" : ", line " + at.getLineNr() + ", column " + at.getColumnNr();
      // Jackson may append remarks about its own settings.
      String reason =
          e.getOriginalMessage().replaceFirst(" \\([^(]*\\[Source: .*| \\(bound as .*", "");
      throw new IOException(file + place + ": invalid JSON: " + reason, e);
    }
  }

  boolean isAbsent() {
    return node.isMissingNode() || node.isNull();
  }

  boolean isText() {
    return node.isString();
  }

  JsonValue get(String name) throws IOException {
    expect(node.isObject(), "an object");
    return new JsonValue(file, pointer + "/" + name, node.path(name));
  }

  /** Empty for anything but an object. */
  Collection<String> keys() {
    return node.propertyNames();
  }

  JsonValue required() throws IOException {
    if (isAbsent() || (isText() && text().isEmpty())) {
      throw error("'" + pointer.substring(pointer.lastIndexOf('/') + 1) + "' is missing");
    }
    return this;
  }

  /** Empty if the value is absent. */
  String text() throws IOException {
    expect(isText(), "a string");
    return node.stringValue("").strip();
  }

  /** Empty if the value is absent. */
  List<JsonValue> elements() throws IOException {
    expect(node.isArray(), "an array");
    return IntStream.range(0, node.size())
        .mapToObj(index -> new JsonValue(file, pointer + "/" + index, node.path(index)))
        .toList();
  }

  private void expect(boolean hasType, String type) throws IOException {
    if (!hasType && !isAbsent()) {
      throw error("expected " + type);
    }
  }

  IOException error(String reason) {
    return new IOException(place() + ": " + reason);
  }

  String place() {
    return pointer.isEmpty() ? file : file + ", at " + pointer;
  }
}
