package io.intarsia.store.error;

/**
 * A garbage collection has condemned something that a new version references. Nothing is lost and
 * nothing was recorded. The command runs again with a new inserter, which stores the missing parts
 * again.
 */
public final class CondemnedException extends StoreException {
  public CondemnedException(String pack) {
    super(
        "a concurrent garbage collection marked " + pack + " for deletion: run the command again");
  }
}
