package io.intarsia.server.publish;

import io.intarsia.command.terminal.JsonOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Builds the text of a response that is one JSON object. */
final class JsonBody {
  static final String TYPE = "application/json";

  private JsonBody() {}

  static String of(Consumer<JsonOutput> members) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonOutput json = new JsonOutput(text)) {
      members.accept(json.object());
      json.endObject();
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
