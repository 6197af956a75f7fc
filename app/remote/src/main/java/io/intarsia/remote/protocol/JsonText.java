package io.intarsia.remote.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Converts records to and from JSON text, as used in service files. */
public final class JsonText {
  private static final String KIND = "record";

  private JsonText() {}

  /**
   * Writes a record.
   *
   * @param record an instance of a public class
   */
  public static String of(Record record) throws IOException {
    return of(KIND, record);
  }

  public static String of(String key, Record record) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Wire wire = new Wire(InputStream.nullInputStream(), text, 0);
    wire.send(key, record);
    wire.flush();
    return text.toString(StandardCharsets.UTF_8);
  }

  /**
   * Reads what {@link #of} wrote.
   *
   * @throws MalformedMessageException if the text is not a record of this type
   */
  public static <T extends Record> T read(String text, Class<T> type) throws IOException {
    return read(KIND, text, type);
  }

  public static <T extends Record> T read(String key, String text, Class<T> type)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Wire wire =
        new Wire(new ByteArrayInputStream(bytes), OutputStream.nullOutputStream(), bytes.length);
    if (!key.equals(wire.next())) {
      throw new MalformedMessageException("expected a JSON object");
    }
    return type.cast(Objects.requireNonNull(wire.value(type)));
  }
}
