package io.intarsia.remote.protocol;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

public final class MalformedMessageException extends IOException {
  public MalformedMessageException(String message) {
    super(message);
  }

  public MalformedMessageException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
