package io.intarsia.library.service;

import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The format of a service file that is a list of binary entries: a JSON string with the format
 * number followed by the entries in Base64.
 *
 * @param what a name for the entries in messages, such as {@code backups}
 */
public record EntryList<T>(String what, BiConsumer<T, BodyWriter> writer, Reading<T> reading) {
  private static final int FORMAT_VERSION = 1;

  @FunctionalInterface
  public interface Reading<T> {
    T read(BodyReader body) throws InvalidObjectException;
  }

  /** The text of a file; null without entries. */
  public @Nullable String encode(List<T> entries) {
    BodyWriter body = new BodyWriter().u8(FORMAT_VERSION);
    entries.forEach(entry -> writer.accept(entry, body));
    return entries.isEmpty() ? null : text(body);
  }

  /** The text of a file that is kept without entries. */
  static String empty() {
    return text(new BodyWriter().u8(FORMAT_VERSION));
  }

  private static String text(BodyWriter body) {
    return '"' + Base64.getEncoder().encodeToString(body.toByteArray()) + '"';
  }

  /** Decodes a mutable list, empty for a null text; throws {@link DamagedException} if invalid. */
  public List<T> decode(String name, @Nullable String text) throws IOException {
    List<T> entries = new ArrayList<>();
    if (text == null) {
      return entries;
    }
    try {
      BodyReader body = new BodyReader(Base64.getDecoder().decode(text.replace("\"", "")));
      if (body.u8() != FORMAT_VERSION) {
        throw new LibraryException(
            "the list of "
                + what
                + " was written by a newer version of Intarsia; upgrade this installation");
      }
      while (body.remaining() > 0) {
        entries.add(reading.read(body));
      }
    } catch (IllegalArgumentException e) {
      throw new DamagedException(name, "the file does not contain a valid list of " + what);
    }
    return entries;
  }
}
