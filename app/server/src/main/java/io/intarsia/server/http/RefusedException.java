package io.intarsia.server.http;

import io.intarsia.remote.protocol.Failure;
import java.io.IOException;

/** A request that the server does not take now, or not at all. */
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient Failure failure;

  public RefusedException(Failure failure) {
    super(failure.message());
    this.failure = failure;
  }

  /** What to tell of a failure of any kind. */
  public static Failure failure(Throwable e) {
    return e instanceof RefusedException refused ? refused.failure : Failure.of(e);
  }
}
