package io.intarsia.library.record;

import io.intarsia.store.RecordLog;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.TooNewException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The tagged fields of a record, including those that this release does not know. They are kept as
 * they were stored, so that a copy loses nothing.
 *
 * @param json an object with one key for each field; empty if there is none
 */
public record TaggedFields(String json) {
  public static final TaggedFields NONE = new TaggedFields("");

  /** Leaves half of a record to its other fields. */
  static final int MAX_BYTES = RecordLog.MAX_PAYLOAD / 2;

  /** A holder, because most commands meet no field, and must not pay for loading the mapper. */
  private static final class Mapping {
    static final JsonMapper MAPPER =
        JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
  }

  public boolean isEmpty() {
    return json.isEmpty();
  }

  /** These fields and one more. It replaces a field of the same name. */
  public <T> TaggedFields with(RecordField<T> field, T value) throws InvalidObjectException {
    return new TaggedFields(tree().set(field.key(), Mapping.MAPPER.valueToTree(value)).toString());
  }

  /** These fields, except one. */
  public TaggedFields without(RecordField<?> field) throws InvalidObjectException {
    if (isEmpty() || !tree().has(field.key())) {
      return this;
    }
    ObjectNode rest = tree().without(field.key());
    return rest.isEmpty() ? NONE : new TaggedFields(rest.toString());
  }

  /** The value of a field, or null if the record lacks it. */
  public <T> @Nullable T get(RecordField<T> field) throws InvalidObjectException {
    JsonNode value = isEmpty() ? null : tree().get(field.key());
    try {
      return value == null ? null : Mapping.MAPPER.treeToValue(value, field.type());
    } catch (JacksonException e) {
      throw new InvalidObjectException("invalid value of the field '" + field.name() + "'");
    }
  }

  /** Throws {@link TooNewException} if a required field is unknown to this release. */
  public void requireKnown() throws StoreException {
    for (String name : requiredNames()) {
      if (RecordField.REQUIRED.stream().noneMatch(field -> field.name().equals(name))) {
        throw TooNewException.ofField(name);
      }
    }
  }

  /** Whether a release that knows none of these fields may leave them all out. */
  public boolean areIgnorable() {
    try {
      return requiredNames().isEmpty();
    } catch (InvalidObjectException e) {
      return false;
    }
  }

  /** The names of the required fields. It only scans the text, since every reader asks. */
  public List<String> requiredNames() throws InvalidObjectException {
    if (isEmpty()) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    try (JsonParser in = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
      boolean isObject = in.nextToken() == JsonToken.START_OBJECT;
      while (isObject && in.nextToken() == JsonToken.PROPERTY_NAME) {
        if (in.currentName().startsWith(RecordField.REQUIRED_MARK)) {
          names.add(in.currentName().substring(1));
        }
        in.nextToken();
        in.skipChildren();
      }
      if (!isObject || in.nextToken() != null) {
        throw invalid();
      }
    } catch (JacksonException e) {
      throw invalid();
    }
    return names;
  }

  private ObjectNode tree() throws InvalidObjectException {
    try {
      return Mapping.MAPPER.readValue(isEmpty() ? "{}" : json, ObjectNode.class);
    } catch (JacksonException e) {
      throw invalid();
    }
  }

  private static InvalidObjectException invalid() {
    return new InvalidObjectException("the tagged fields of a record are not a JSON object");
  }
}
