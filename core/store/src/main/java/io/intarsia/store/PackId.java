package io.intarsia.store;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A random session id and a sequence number from 0. Ordered by session (unsigned), then number. */
public record PackId(long session, int number) implements Comparable<PackId> {
  private static final HexFormat HEX = HexFormat.of();

  /** 24 hexadecimal digits: 16 of the session, 8 of the number. */
  @Override
  public String toString() {
    return HEX.toHexDigits(session) + HEX.toHexDigits(number);
  }

  /** Each chunk lookup calls this, and the generated method is slow until it is fully optimized. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PackId id && session == id.session && number == id.number;
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(session) + number;
  }

  @Override
  public int compareTo(PackId other) {
    int bySession = Long.compareUnsigned(session, other.session);
    return bySession != 0 ? bySession : Integer.compareUnsigned(number, other.number);
  }
}
