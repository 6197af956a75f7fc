package io.intarsia.maintain.disk;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.bind.Mask;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the open files of each part of a live image, and the writes to them. Thread-safe. */
public final class PartUsage {
  private final Mask credentials;
  private boolean hasMaskedCredential;
  private int open;
  private int running;
  private boolean wasUsed;
  private long writes;
  private boolean ignoresDiscards;
  private @Nullable IOException writeFailure;

  public PartUsage(Mask credentials) {
    this.credentials = credentials;
  }

  /** What must never be written to the disk. */
  Mask credentials() {
    return credentials;
  }

  synchronized void maskedCredential() {
    hasMaskedCredential = true;
  }

  /** Whether a write was altered, because it contained a credential. */
  public synchronized boolean hasMaskedCredential() {
    return hasMaskedCredential;
  }

  public synchronized void opened() {
    open++;
  }

  public synchronized void closed() {
    open--;
    notifyAll();
  }

  synchronized void beginRequest() {
    running++;
    wasUsed = true;
  }

  synchronized void endRequest() {
    running--;
  }

  /** Whether there has been a request since the last call, or one is waiting for the store. */
  public synchronized boolean wasUsed() {
    boolean was = wasUsed;
    wasUsed = running > 0;
    return was;
  }

  synchronized void written() {
    writes++;
  }

  synchronized void discarded() {
    writes += ignoresDiscards ? 0 : 1;
  }

  /** From now on, discards do not count as writes. */
  public synchronized void ignoreDiscards() {
    ignoresDiscards = true;
  }

  public synchronized long writes() {
    return writes;
  }

  public synchronized void writeFailed(IOException failure) {
    if (writeFailure == null) {
      writeFailure = failure;
    }
  }

  /**
   * Throws if a write or flush has failed. Programs may ignore that, or report only its effects.
   */
  public synchronized void requireNoLostWrites() throws LibraryException {
    if (writeFailure != null) {
      throw new LibraryException(
          "cannot save the changes on this host: "
              + writeFailure.getMessage()
              + "; the image was not changed",
          writeFailure);
    }
  }

  /** Returns false if a part is still open after the timeout. */
  public synchronized boolean awaitClosed(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (open > 0 && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return open == 0;
  }
}
