package io.intarsia.server.page;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has the second click on a form lead where the first one led, and not to an error that the work is
 * done already. Forms that begin jobs give their {@link FormKey} to the job. Thread-safe.
 */
public final class SentForms {
  private static final int MOST_REMEMBERED = 100;
  private static final RecentlyUsed<Key, Sent> SENT = new RecentlyUsed<>(MOST_REMEMBERED);

  private SentForms() {}

  /** What a form does. */
  @FunctionalInterface
  public interface Change {
    /** Returns the page that follows. */
    Address run() throws IOException;
  }

  private record Key(Principal user, String form, List<String> values) {}

  private static final class Sent {
    private @Nullable Address next;

    /** After a failure the same form is a new try. */
    synchronized Address once(Change change) throws IOException {
      if (next == null) {
        next = change.run();
      }
      return next;
    }
  }

  /**
   * Makes a change, unless the user has just made it with the same form, and answers.
   *
   * @param values of the form; with others it is another change
   */
  public static void once(Visit visit, List<String> values, Change change) throws IOException {
    String form = visit.form("key");
    Sent sent = form.isEmpty() ? new Sent() : find(new Key(visit.user(), form, values));
    visit.redirect(sent.once(change));
  }

  private static synchronized Sent find(Key key) {
    return SENT.get(key, Sent::new);
  }
}
