package io.intarsia.library.host;

import io.intarsia.library.error.LibraryException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the JSON that other programs print, such as QEMU and rclone. */
public final class Json {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private Json() {}

  /** Returns a missing node for an empty document. */
  public static JsonNode parse(String document) throws LibraryException {
    try {
      return MAPPER.readTree(document);
    } catch (JacksonException e) {
      throw new LibraryException("a program printed invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Reads the value that begins at the current token. */
  public static JsonNode read(JsonParser in) {
    return MAPPER.readTree(in);
  }
}
