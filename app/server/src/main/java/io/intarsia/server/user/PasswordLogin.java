package io.intarsia.server.user;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.TryLaterException;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.FailedLogins;
import io.intarsia.remote.user.PasswordHash;
import io.intarsia.remote.user.StoredAccounts;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.server.Request;

/**
 * Authenticates by password. Neither its messages nor its timing reveal which accounts exist.
 * Thread-safe.
 */
final class PasswordLogin {
  private static final int THROTTLE_AFTER_FAILURES = 20;
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final AccountDatabase database;
  private final FailedLogins failures = new FailedLogins(System::nanoTime);

  /** Serializes checks, so that many guesses cannot run before the first failure is counted. */
  private final ReentrantLock lock = new ReentrantLock(true);

  PasswordLogin(AccountDatabase database) {
    this.database = database;
  }

  /**
   * Checks a name and password.
   *
   * @throws UnknownUserException if either is incorrect
   * @throws TryLaterException after too many failures
   */
  Principal user(Request request, String name, String password) throws IOException {
    String address = ServerUrl.ofClient(request);
    String pair = address + " " + name;
    failures.require(pair);
    if (failures.count(name) > THROTTLE_AFTER_FAILURES) {
      pause(); // guesses from many addresses; the real user may also come from a new one
    }
    lock.lock();
    try {
      failures.require(pair);
      if (!address.isEmpty()) {
        failures.require(address);
      }
      StoredAccounts.Entry account = database.accounts.get().find(name);
      Principal user =
          PasswordHash.matches(account == null ? null : account.password(), password)
              ? database.user(name, AtMost.ALL)
              : null;
      if (user == null) {
        failures.add(pair);
        failures.add(name);
        if (!address.isEmpty()) {
          failures.add(address);
        }
        throw new UnknownUserException("the user name or password is incorrect");
      }
      failures.forget(pair);
      return user;
    } finally {
      lock.unlock();
    }
  }

  private static void pause() throws TryLaterException {
    if (!Waits.untilInterrupted(() -> Thread.sleep(PAUSE))) {
      throw new TryLaterException("the server is stopping: try again later");
    }
  }
}
