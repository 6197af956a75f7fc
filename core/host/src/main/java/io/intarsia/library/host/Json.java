package io.intarsia.library.host;

import io.intarsia.library.error.LibraryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON value printed by QEMU or {@code qemu-img}. A missing value is empty.
 *
 * @param text of a string, number or boolean
 * @param elements of an array
 * @param members of an object
 */
public record Json(String text, List<Json> elements, Map<String, Json> members) {
  public static final Json EMPTY = new Json("", List.of(), Map.of());
  private static final JsonFactory FACTORY = JsonFactory.builder().build();

  public static Json parse(String document) throws LibraryException {
    try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), document)) {
      return in.nextToken() == null ? EMPTY : read(in);
    } catch (JacksonException e) {
      throw new LibraryException("QEMU printed invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Reads the value that begins at the current token. */
  public static Json read(JsonParser in) {
    if (in.currentToken().isScalarValue()) {
      return new Json(in.getString(), List.of(), Map.of());
    }
    List<Json> elements = new ArrayList<>();
    Map<String, Json> members = new HashMap<>();
    while (!in.nextToken().isStructEnd()) {
      if (in.currentToken() == JsonToken.PROPERTY_NAME) {
        String name = in.currentName();
        in.nextToken();
        members.put(name, read(in));
      } else {
        elements.add(read(in));
      }
    }
    return new Json("", elements, members);
  }

  /** The value at a path of member names, such as {@code inserted/node-name}. */
  public Json at(String path) {
    Json found = this;
    for (String name : path.split("/", -1)) {
      found = found.members.getOrDefault(name, EMPTY);
    }
    return found;
  }

  public String text(String path) {
    return at(path).text;
  }

  /** Whether this object, or one nested in it, has a member of this name. */
  public boolean contains(String name) {
    return members.containsKey(name) || members.values().stream().anyMatch(v -> v.contains(name));
  }
}
