package io.intarsia.command.terminal;

import io.intarsia.catalog.Gap;
import io.intarsia.library.reference.NameBytes;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Streams one JSON document to standard output. After an error the document is left unterminated,
 * so that it cannot be mistaken for a complete one. A top-level array is opened lazily, so an early
 * error prints nothing.
 */
public final class JsonOutput implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String WARNINGS = "warnings";

  /** The keys that end a document. A record's components of these names are not printed there. */
  public static final List<String> TRAILING_KEYS = List.of("warnings", "gaps");

  private final OutputStream out;
  private final JsonValues values;
  private final JsonGenerator generator;
  private final Supplier<List<String>> warnings;
  private final Supplier<List<Gap>> gaps;
  private boolean hasWarnings;
  private boolean arrayPending;
  private boolean started;

  public JsonOutput(OutputStream out) {
    this(out, List::of, List::of);
  }

  /**
   * @param warnings become the last key of a document that is an object, unless there are none or
   *     the caller has written that key
   * @param gaps precede the warnings, unless there are none
   */
  public JsonOutput(OutputStream out, Supplier<List<String>> warnings, Supplier<List<Gap>> gaps) {
    this.warnings = warnings;
    this.gaps = gaps;
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.generator =
        JsonFactory.builder()
            .characterEscapes(new JsonEscapes())
            .streamWriteConstraints(
                StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .build()
            .createGenerator(ObjectWriteContext.empty(), this.out);
    this.values = new JsonValues(generator);
  }

  /** JSON text that becomes part of a document as it is. */
  public record Verbatim(String text) {}

  /** Returns a document, with its line feed. */
  public static String line(Object document) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonOutput json = new JsonOutput(bytes)) {
      json.print(document);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** Prints a whole document: a record, a list, null, or the map of the store's settings. */
  public void print(@Nullable Object document) throws IOException {
    try {
      if (document instanceof Record record) {
        printObject(JsonKeys.of(record));
      } else if (document instanceof Map<?, ?> map) {
        printObject(map.entrySet());
      } else {
        values.write(document);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void printObject(Collection<? extends Map.Entry<?, ? extends @Nullable Object>> members) {
    generator.writeStartObject();
    for (var member : members) {
      if (!TRAILING_KEYS.contains(String.valueOf(member.getKey()))) {
        values.write(member);
      }
    }
    started = true;
    endObject();
  }

  /** Adds a key to the open object. */
  public JsonOutput putRecord(String key, @Nullable Object value) {
    generator.writeName(key);
    values.write(value);
    return this;
  }

  public JsonOutput object() {
    begin();
    generator.writeStartObject();
    return this;
  }

  public JsonOutput object(String key) {
    generator.writeObjectPropertyStart(key);
    return this;
  }

  /** Writes {@code null} as the whole document. */
  public void none() {
    begin();
    generator.writeNull();
  }

  /** Makes the document an array. */
  public JsonOutput array() {
    arrayPending = true;
    return this;
  }

  public JsonOutput array(String key) {
    hasWarnings |= key.equals(WARNINGS) && isAtTopLevel();
    generator.writeArrayPropertyStart(key);
    return this;
  }

  /** Writes a whole array; {@code element} writes one of its elements. */
  public <T> JsonOutput array(List<T> items, BiConsumer<JsonOutput, T> element) {
    array();
    items.forEach(item -> element.accept(this, item));
    return endArray();
  }

  public <T> JsonOutput array(String key, List<T> items, BiConsumer<JsonOutput, T> element) {
    array(key);
    items.forEach(item -> element.accept(this, item));
    return endArray();
  }

  private void begin() {
    started = true;
    if (arrayPending) {
      arrayPending = false;
      generator.writeStartArray();
    }
  }

  /** Adds the key {@code gaps} to an open object, unless there are none. */
  public JsonOutput putGaps(List<Gap> all) {
    return all.isEmpty() ? this : putRecord("gaps", all);
  }

  /** Adds an element to the open list. */
  public void add(Record element) {
    begin();
    values.write(element);
  }

  public JsonOutput endObject() {
    if (isAtTopLevel()) {
      putGaps(gaps.get());
    }
    List<String> pending = isAtTopLevel() && !hasWarnings ? warnings.get() : List.of();
    if (!pending.isEmpty()) {
      put(WARNINGS, pending);
    }
    generator.writeEndObject();
    return this;
  }

  private boolean isAtTopLevel() {
    return generator.streamWriteContext().getNestingDepth() == 1;
  }

  public JsonOutput endArray() {
    begin();
    generator.writeEndArray();
    return this;
  }

  public JsonOutput put(String key, @Nullable String value) {
    if (value == null) {
      generator.writeNullProperty(key);
    } else {
      generator.writeStringProperty(key, value);
    }
    return this;
  }

  public JsonOutput put(String key, long value) {
    generator.writeNumberProperty(key, value);
    return this;
  }

  /** A number, or null where there is none. */
  public JsonOutput putOptional(String key, @Nullable Long value) {
    return value == null ? put(key, (String) null) : put(key, (long) value);
  }

  public JsonOutput put(String key, boolean value) {
    generator.writeBooleanProperty(key, value);
    return this;
  }

  public JsonOutput putDecimal(String key, double value) {
    generator.writeNumberProperty(key, value);
    return this;
  }

  /** A duration in seconds, to the millisecond. */
  public JsonOutput putSeconds(String key, double seconds) {
    generator.writeNumberProperty(key, Math.round(seconds * 1000) / 1000.0);
    return this;
  }

  public JsonOutput put(String key, List<String> values) {
    return array(key, values, JsonOutput::add);
  }

  /** Writes a file name. If it is not UTF-8, {@code <key>Bytes} holds its bytes in base64. */
  public JsonOutput putName(String key, byte @Nullable [] name) {
    if (name == null) {
      return put(key, (String) null);
    }
    put(key, new String(name, StandardCharsets.UTF_8));
    if (!isUtf8(name)) {
      put(key + "Bytes", Base64.getEncoder().encodeToString(name));
    }
    return this;
  }

  public JsonOutput add(String value) {
    begin();
    generator.writeString(value);
    return this;
  }

  public JsonOutput add(long value) {
    begin();
    generator.writeNumber(value);
    return this;
  }

  public static boolean isUtf8(byte[] name) {
    for (byte b : name) {
      if (b < 0) {
        return !NameBytes.hasEscapes(NameBytes.decode(name));
      }
    }
    return true;
  }

  /** Ends the line and flushes, if anything was written. */
  @Override
  public void close() throws IOException {
    if (!started && !values.hasValue()) {
      return;
    }
    generator.flush();
    out.write('\n');
    out.flush();
  }
}
