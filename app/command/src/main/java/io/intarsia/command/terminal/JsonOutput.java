package io.intarsia.command.terminal;

import io.intarsia.catalog.Gap;
import io.intarsia.library.reference.NameBytes;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Streams one JSON document; {@link JsonValues} says how. After an error the document is left
 * unterminated, so that it cannot be mistaken for a complete one. An error before the first value
 * prints nothing.
 */
public final class JsonOutput implements AutoCloseable {
  /** The keys that end a document. A record's components of these names are not printed there. */
  public static final List<String> TRAILING_KEYS = List.of("gaps", "warnings");

  private static final int BUFFER_BYTES = 64 << 10;

  private final OutputStream out;
  private final JsonGenerator generator;
  private final JsonValues values;
  private final Supplier<List<String>> warnings;
  private final Supplier<List<Gap>> gaps;

  /** JSON text that becomes part of a document as it is. */
  public record Verbatim(String text) {}

  public JsonOutput(OutputStream out) {
    this(out, List::of, List::of);
  }

  /** A document that is an object ends with the gaps and the warnings, if there are any. */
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
    values.write(Map.entry("gaps", JsonKeys.unlessEmpty(gaps.get())));
    values.write(Map.entry("warnings", JsonKeys.unlessEmpty(warnings.get())));
    values.end();
  }

  /** Makes the document a list, for work that reports its results as it goes. */
  public void array() {
    generator.writeStartArray();
  }

  public void add(Record element) {
    values.write(element);
  }

  public void endArray() {
    values.end();
  }

  public static boolean isUtf8(byte[] name) {
    for (byte b : name) {
      if (b < 0) {
        return !NameBytes.hasEscapes(NameBytes.decode(name));
      }
    }
    return true;
  }

  /** Ends the line and flushes, if any value was written. */
  @Override
  public void close() throws IOException {
    if (values.hasValue()) {
      generator.flush();
      out.write('\n');
      out.flush();
    }
  }
}
