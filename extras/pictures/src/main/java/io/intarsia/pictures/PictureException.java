package io.intarsia.pictures;

import java.io.IOException;

/** A picture, a key or an answer cannot be used; the message says why, in words for users. */
public final class PictureException extends IOException {
  PictureException(String message) {
    super(message);
  }
}
