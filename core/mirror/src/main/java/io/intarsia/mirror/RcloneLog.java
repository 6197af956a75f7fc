package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Extracts the reason for a failure from rclone's standard error. Thread-safe. */
final class RcloneLog {
  private static final int MAX_TEXT = 4096;

  private String firstError = "";
  private String plainText = "";

  /** Returns the line's fields, if it has any. */
  synchronized JsonNode add(String line) {
    try {
      JsonNode entry = line.startsWith("{") ? Json.parse(line) : addPlain(line);
      if (firstError.isEmpty()
          && entry.path("level").asString("").matches("error|critical|fatal")) {
        firstError = entry.path("msg").asString(""); // later ones only sum up
      }
      return entry;
    } catch (LibraryException e) {
      return addPlain(line);
    }
  }

  /** Fatal errors are plain text, after a timestamp, and may span several lines. */
  private JsonNode addPlain(String line) {
    plainText += " " + line.replaceFirst("^[\\d/]+ [\\d:]+ ", "");
    plainText = plainText.substring(Math.max(0, plainText.length() - MAX_TEXT));
    return MissingNode.getInstance();
  }

  /** Appends the reason, if there is one. */
  synchronized String explain(String what) {
    String reason = (firstError.isEmpty() ? plainText : firstError).strip().replaceAll("\\s+", " ");
    return reason.isEmpty() ? what : what + ": " + reason;
  }
}
