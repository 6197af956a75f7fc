package io.intarsia.packages.advisory;

import io.intarsia.packages.files.TextFile;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads selected JSON fields, skipping values of unexpected types. */
final class JsonFields {
  private JsonFields() {}

  /** Visits the fields of an object; the visitor reads each value or skips it. */
  static void visit(JsonParser json, Consumer<String> visitor) {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      json.skipChildren();
      return;
    }
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.currentName();
      json.nextToken();
      visitor.accept(name);
    }
  }

  /** Visits the elements of an array; the visitor reads each or skips it. */
  static void each(JsonParser json, Runnable visitor) {
    if (json.currentToken() != JsonToken.START_ARRAY) {
      json.skipChildren();
      return;
    }
    while (json.nextToken() != JsonToken.END_ARRAY) {
      visitor.run();
    }
  }

  /** A text in one line, or null. */
  static @Nullable String text(JsonParser json) {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      json.skipChildren();
      return null;
    }
    return TextFile.value(json.getString());
  }

  /** Adds the texts of an array. */
  static void texts(JsonParser json, Collection<String> texts) {
    each(
        json,
        () -> {
          String text = text(json);
          if (text != null) {
            texts.add(text);
          }
        });
  }
}
