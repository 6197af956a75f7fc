package io.intarsia.nbd;

/**
 * How long a client has taken so far. The time stands still while the server opens a disk for it,
 * which takes long where the store is far away. Thread-safe.
 */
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
