package io.intarsia.server.http;

import io.intarsia.bytes.RecentlyUsed;
import java.util.concurrent.TimeUnit;

/** A rate limit for each user, which allows a burst of ten seconds' worth. Thread-safe. */
final class RequestRate {
  private static final int MAX_REMEMBERED = 10_000;

  private final RecentlyUsed<String, Left> users = new RecentlyUsed<>(MAX_REMEMBERED);

  private final double eachSecond;

  RequestRate(double eachSecond) {
    this.eachSecond = eachSecond;
  }

  private record Left(double requests, long nanos) {}

  /** Counts a request; returns false if the user is over the limit. */
  synchronized boolean take(String user, long nowNanos) {
    Left before = users.get(user, () -> new Left(10 * eachSecond, nowNanos));
    double grown = (double) (nowNanos - before.nanos) / TimeUnit.SECONDS.toNanos(1) * eachSecond;
    double left = Math.min(10 * eachSecond, before.requests + grown);
    users.put(user, new Left(left < 1 ? left : left - 1, nowNanos));
    return left >= 1;
  }
}
