package io.intarsia.server.http;

import io.intarsia.remote.protocol.Failure;
import java.io.IOException;

/** The server rejects a request, temporarily or permanently. */
public final class RefusedException extends IOException {
  private final Failure failure;

  public RefusedException(Failure failure) {
    super(failure.message());
    this.failure = failure;
  }

  public RefusedException(Failure.Kind kind, String message) {
    this(new Failure(kind, message));
  }

  public static Failure failure(Throwable e) {
    return e instanceof RefusedException refused ? refused.failure : Failure.of(e);
  }
}
