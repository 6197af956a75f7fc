package io.intarsia.command.terminal;

import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/// Writes Java values as JSON.
///
/// - A record is an object; see [JsonKeys]. An empty `Optional` omits its key, and a `Supplier` is
///   called only when its key is reached.
/// - A collection or [Elements] is a list.
/// - A `byte[]` is a file name. If it is not UTF-8, `<key>Bytes` holds its bytes in base64.
/// - A `double` is rounded to three places, and a `Duration` is its whole seconds.
/// - An enum constant is its name in lower case, with hyphens.
/// - An `Instant`, a `Path` or an `ImageReference` is its text.
@SuppressWarnings("IfChainToSwitch") // linking a pattern switch slows the start-up
final class JsonValues {
  private final JsonGenerator out;
  private boolean hasValue;

  JsonValues(JsonGenerator out) {
    this.out = out;
  }

  /** Whether more than keys and opening brackets has been written. */
  boolean hasValue() {
    return hasValue;
  }

  /** A tree of versions can be thousands of levels deep, so this does not recurse into records. */
  void write(@Nullable Object value) {
    Deque<Iterator<?>> open = new ArrayDeque<>();
    begin(value, open);
    while (!open.isEmpty()) {
      if (open.getLast().hasNext()) {
        begin(open.getLast().next(), open);
      } else {
        open.removeLast();
        end();
      }
    }
  }

  /** Ends the innermost object or list. */
  void end() {
    hasValue = true;
    if (out.streamWriteContext().inObject()) {
      out.writeEndObject();
    } else {
      out.writeEndArray();
    }
  }

  private void begin(@Nullable Object value, Deque<Iterator<?>> open) {
    if (value instanceof Map.Entry<?, ?> member) {
      member(String.valueOf(member.getKey()), member.getValue(), open);
    } else if (value instanceof Collection<?> list) {
      out.writeStartArray();
      open.add(list.iterator());
    } else if (value instanceof Elements<?> elements) {
      stream(elements);
    } else if (value instanceof JsonOutput.Verbatim json) {
      out.writeRawValue(json.text());
    } else if (value instanceof Record record && !(value instanceof ImageReference)) {
      out.writeStartObject();
      open.add(JsonKeys.of(record).iterator());
    } else {
      scalar(value);
    }
  }

  private void member(String key, @Nullable Object given, Deque<Iterator<?>> open) {
    Object value = given instanceof Supplier<?> later ? later.get() : given;
    if (value instanceof Optional<?> optional) {
      if (optional.isEmpty()) {
        return;
      }
      value = optional.get();
    }
    out.writeName(key);
    begin(value, open);
    if (value instanceof byte[] name && !JsonOutput.isUtf8(name)) {
      out.writeStringProperty(key + "Bytes", Base64.getEncoder().encodeToString(name));
    }
  }

  private void stream(Elements<?> elements) {
    out.writeStartArray();
    try {
      elements.forEach(this::write);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    end();
  }

  private void scalar(@Nullable Object value) {
    hasValue = true;
    if (value == null) {
      out.writeNull();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else if (value instanceof Long || value instanceof Integer) {
      out.writeNumber(((Number) value).longValue());
    } else if (value instanceof Boolean flag) {
      out.writeBoolean(flag);
    } else if (value instanceof Double number) {
      out.writeNumber(Math.round(number * 1000) / 1000.0);
    } else if (value instanceof Duration duration) {
      out.writeNumber(duration.toSeconds());
    } else if (value instanceof byte[] name) {
      out.writeString(new String(name, StandardCharsets.UTF_8));
    } else if (value instanceof Enum<?> constant) {
      out.writeString(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    } else if (value instanceof Instant
        || value instanceof Path
        || value instanceof ImageReference) {
      out.writeString(value.toString());
    } else {
      throw new IllegalArgumentException(value.getClass() + " has no JSON form");
    }
  }
}
