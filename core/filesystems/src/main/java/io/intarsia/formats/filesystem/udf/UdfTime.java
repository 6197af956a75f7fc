package io.intarsia.formats.filesystem.udf;

import io.intarsia.bytes.LittleEndian;
import java.time.LocalDate;

/** A time: kind and zone (2 bytes), year (2), month, day, hour, minute, second, three fractions. */
final class UdfTime {
  private static final int LOCAL = 1;
  private static final int MAX_ZONE_MINUTES = 1440;

  private UdfTime() {}

  /** Unix seconds. Invalid dates are converted on a best-effort basis. */
  static long seconds(byte[] bytes, int at) {
    int kind = LittleEndian.u16(bytes, at);
    int zone = (short) (kind << 4) >> 4;
    boolean hasZone = kind >> 12 == LOCAL && Math.abs(zone) <= MAX_ZONE_MINUTES;
    int year = (short) LittleEndian.u16(bytes, at + 2);
    long days =
        LocalDate.of(year, Math.clamp(bytes[at + 4], 1, 12), 1).toEpochDay()
            + Math.max(1, bytes[at + 5])
            - 1;
    long time = bytes[at + 6] * 3600L + bytes[at + 7] * 60L + bytes[at + 8];
    return days * 86_400 + time - (hasZone ? zone * 60L : 0);
  }

  /** Hundredths, ten thousandths and millionths of a second in nanoseconds. */
  static int nanos(byte[] bytes, int at) {
    int micros = 0;
    for (int i = at + 9; i < at + 12; i++) {
      micros = micros * 100 + Math.clamp(bytes[i], 0, 99);
    }
    return micros * 1000;
  }
}
