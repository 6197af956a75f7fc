package io.intarsia.server.http;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.user.Users;
import java.io.IOException;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;

/** What every request passes: who is it, is there room, and the library as that user has it. */
public final class Entrance {
  private static final int MOST_CAUSES = 5;
  private static final long SMALL_BODY = 64 << 10;

  private final Library library;
  private final Users users;
  private final Consumer<String> log;
  private final Admission admission = new Admission();

  /**
   * @param log takes what the server's administrator should know
   */
  public Entrance(Library library, Users users, Consumer<String> log) {
    this.library = library;
    this.users = users;
    this.log = log;
  }

  /** What is done with a user's library. */
  @FunctionalInterface
  public interface Work {
    /**
     * Does it.
     *
     * @param library as the user has it
     */
    void run(Library library, Principal user) throws IOException;
  }

  /**
   * Does the work of a request.
   *
   * @param isLong whether it takes much memory, or long
   */
  public void enter(Request request, boolean isLong, Work work) throws IOException {
    enter(user(request), isLong, work);
  }

  /**
   * Who sent a request.
   *
   * @throws RefusedException if it does not say so
   */
  public Principal user(Request request) throws IOException {
    Principal user = users.of(request);
    if (user == null) {
      throw new RefusedException(
          new Failure(
              Failure.Kind.UNKNOWN_USER, "authentication required: provide a token or a password"));
    }
    RequestLines.isOf(request, user);
    return user;
  }

  /** Does the work of a request that may have ended before. */
  public void enter(Principal user, boolean isLong, Work work) throws IOException {
    try (Admission.Place _ = admission.enter(user);
        Admission.Place _ = isLong ? admission.beginWork(user) : () -> {};
        Library own = Libraries.forUser(library, user)) {
      work.run(own, user);
    }
  }

  /**
   * Does long work for a user without a request, as soon as there is memory for it.
   *
   * @throws RefusedException if this thread is interrupted while it waits
   */
  public void work(Principal user, Work work) throws IOException {
    try (Admission.Place _ = admission.awaitWork(user);
        Library own = Libraries.forUser(library, user)) {
      work.run(own, user);
    }
  }

  /** Says that a request names nothing here. */
  public static IOException nothingAt(Request request) {
    return new RefusedException(
        new Failure(
            Failure.Kind.MISSING,
            "no such endpoint: "
                + RequestMethod.of(request)
                + " "
                + request.getHttpURI().getPath()));
  }

  /** What to tell the user of a failure. The administrator is told of those of the server. */
  public Failure failure(Request request, Throwable e) {
    skipBody(request);
    Failure failure = failure(request.getMethod() + " " + request.getHttpURI().getPath(), e);
    RequestLines.hasFailed(request, failure);
    return failure;
  }

  /**
   * The same, without the request.
   *
   * @param what was asked for, as the administrator is told
   */
  public Failure failure(String what, Throwable e) {
    Failure failure = RefusedException.failure(e);
    boolean isOwn =
        failure.kind() == Failure.Kind.INTERNAL || failure.kind() == Failure.Kind.DAMAGED;
    if (isOwn && !(e instanceof EofException)) {
      log.accept(what + ": " + failure.message() + causes(e));
    }
    return failure;
  }

  /** An unread body would end the connection, maybe just when the next request comes on it. */
  private static void skipBody(Request request) {
    if (request.getLength() > 0 && request.getLength() <= SMALL_BODY) {
      try {
        Content.Source.consumeAll(request);
      } catch (IOException e) {
        // the client has gone
      }
    }
  }

  private static String causes(Throwable e) {
    StringBuilder text = new StringBuilder();
    Throwable cause = e;
    for (int i = 0; i < MOST_CAUSES && cause != null; i++) {
      StackTraceElement[] places = cause.getStackTrace();
      text.append(i == 0 ? "" : "; caused by " + cause)
          .append(places.length == 0 ? "" : " at " + places[0]);
      cause = cause.getCause();
    }
    return text.toString();
  }
}
