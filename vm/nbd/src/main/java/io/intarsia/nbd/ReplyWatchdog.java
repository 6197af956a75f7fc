package io.intarsia.nbd;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Closes the connection if the server takes too long to send an expected reply. */
final class ReplyWatchdog implements Closeable {
  private static final int CHECKS_PER_TIMEOUT = 20;

  private final Channel channel;
  private final Duration silence;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile BooleanSupplier owes = () -> true;
  private volatile boolean isHeard;
  private volatile boolean wasSilent;

  private ReplyWatchdog(Channel channel, Duration silence) {
    this.channel = channel;
    this.silence = silence;
  }

  /** Starts watching; a reply is expected from the start. */
  static ReplyWatchdog start(Channel channel, Duration silence) {
    ReplyWatchdog watch = new ReplyWatchdog(channel, silence);
    Thread.ofVirtual().name("nbd-silence").start(watch::run);
    return watch;
  }

  /** From now on, a reply is expected only while this condition holds. */
  void owesWhile(BooleanSupplier condition) {
    owes = condition;
    heard();
  }

  void heard() {
    isHeard = true;
  }

  /** Counts checks rather than time, so that a suspended process does not blame the server. */
  private void run() {
    try {
      int silentLooks = 0;
      while (!closed.await(silence.toNanos() / CHECKS_PER_TIMEOUT, TimeUnit.NANOSECONDS)) {
        silentLooks = isHeard || !owes.getAsBoolean() ? 0 : silentLooks + 1;
        isHeard = false;
        if (silentLooks > CHECKS_PER_TIMEOUT) {
          wasSilent = true;
          close();
        }
      }
    } catch (InterruptedException e) {
      close();
    }
  }

  /** Returns a timeout error if the watchdog closed the connection, else the failure itself. */
  IOException explain(IOException failure) {
    return wasSilent
        ? new IOException("the server did not respond for " + silence.toSeconds() + " s", failure)
        : failure;
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      channel.close();
    } catch (IOException e) {
      // nothing is written to the disk, so nothing is lost
    }
  }
}
