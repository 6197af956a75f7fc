package io.intarsia.server.glance;

import java.io.IOException;

/** An error with the HTTP status that the Image API specifies for it. */
final class GlanceException extends IOException {
  private final int status;

  GlanceException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }

  static GlanceException malformed(String message) {
    return new GlanceException(400, message);
  }

  static GlanceException forbidden(String message) {
    return new GlanceException(403, message);
  }

  static GlanceException missing(String message) {
    return new GlanceException(404, message);
  }

  static GlanceException conflict(String message) {
    return new GlanceException(409, message);
  }
}
