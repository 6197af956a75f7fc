package io.intarsia.nbd;

/** A client's elapsed time, excluding the server's time to open a remote disk. Thread-safe. */
final class ClientTime {
  private long since = System.nanoTime();
  private long before;
  private boolean stands;

  synchronized long nanos() {
    return before + (stands ? 0 : System.nanoTime() - since);
  }

  synchronized void stop() {
    before = nanos();
    stands = true;
  }

  synchronized void goOn() {
    since = System.nanoTime();
    stands = false;
  }
}
