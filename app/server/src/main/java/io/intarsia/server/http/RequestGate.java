package io.intarsia.server.http;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.user.Users;
import java.io.IOException;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * The gate for every request: authenticates the user, applies admission control, and opens the
 * library with the user's permissions.
 */
public final class RequestGate {
  private static final int MAX_CAUSES = 5;
  private static final long SMALL_BODY = 1 << 20;

  private final LocalServices library;
  private final Users users;
  private final Consumer<String> log;
  private final Admission admission = new Admission(100);

  /**
   * @param log receives messages for the administrator
   */
  public RequestGate(LocalServices library, Users users, Consumer<String> log) {
    this.library = library;
    this.users = users;
    this.log = log;
  }

  @FunctionalInterface
  public interface Work {
    /**
     * @param library with the user's permissions
     */
    void run(LocalServices library, Principal user) throws IOException;
  }

  /**
   * Runs the work of a request.
   *
   * @param isLong whether it needs much memory or time
   */
  public void enter(Request request, boolean isLong, Work work) throws IOException {
    enter(user(request), isLong, work);
  }

  /**
   * Authenticates a request.
   *
   * @throws RefusedException if it has no credentials
   */
  public Principal user(Request request) throws IOException {
    Principal user = optionalUser(request);
    if (user == null) {
      throw new RefusedException(
          Failure.Kind.UNKNOWN_USER, "authentication required: provide a token or a password");
    }
    return user;
  }

  /** Authenticates a request; null if it has no credentials. */
  public @Nullable Principal optionalUser(Request request) throws IOException {
    Principal user = users.of(request);
    if (user != null) {
      AccessLog.setUser(request, user);
    }
    return user;
  }

  /** Runs work that may outlive its request. */
  public void enter(Principal user, boolean isLong, Work work) throws IOException {
    try (Admission.Slot _ = admission.enter(user);
        Admission.Slot _ = isLong ? admission.beginWork(user) : () -> {};
        LocalServices userLibrary = library.forUser(user)) {
      work.run(userLibrary, user);
    }
  }

  /**
   * Runs long work for a user without a request, as soon as memory is available.
   *
   * @throws RefusedException if the thread is interrupted while waiting
   */
  public void work(Principal user, Work work) throws IOException {
    try (Admission.Slot _ = admission.awaitWork(user);
        LocalServices userLibrary = library.forUser(user)) {
      work.run(userLibrary, user);
    }
  }

  /** The error for an unknown endpoint. */
  public static IOException nothingAt(Request request) {
    return new RefusedException(
        Failure.Kind.MISSING,
        "no such endpoint: " + RequestMethod.of(request) + " " + request.getHttpURI().getPath());
  }

  /**
   * Converts an exception into the failure to report to the user. Server errors are also logged.
   */
  public Failure failure(Request request, Throwable e) {
    skipBody(request);
    Failure failure = failure(request.getMethod() + " " + request.getHttpURI().getPath(), e);
    AccessLog.setFailure(request, failure);
    return failure;
  }

  /**
   * Converts an exception outside a request.
   *
   * @param what describes the operation in the log
   */
  public Failure failure(String what, Throwable e) {
    Failure failure = RefusedException.failure(e);
    boolean isServerError =
        failure.kind() == Failure.Kind.INTERNAL || failure.kind() == Failure.Kind.DAMAGED;
    if (isServerError && !(e instanceof EofException)) {
      log.accept(Passwords.hidden(what + ": " + failure.message() + causes(e)));
      DebugLog.failed("a request", e);
    } else {
      DebugLog.event("a request was refused: {}", e);
    }
    return failure;
  }

  /**
   * An unread body would close the connection, possibly just as the next request arrives. Some
   * clients, such as Java's, then report the failed write instead of the response.
   */
  private static void skipBody(Request request) {
    if (request.getLength() > 0 && request.getLength() <= SMALL_BODY) {
      try {
        Content.Source.consumeAll(request);
      } catch (IOException e) {
        // the client has disconnected
      }
    }
  }

  private static String causes(Throwable e) {
    StringBuilder text = new StringBuilder();
    Throwable cause = e;
    for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
      StackTraceElement[] frames = cause.getStackTrace();
      text.append(i == 0 ? "" : "; caused by " + cause)
          .append(frames.length == 0 ? "" : " at " + frames[0]);
      cause = cause.getCause();
    }
    return text.toString();
  }
}
