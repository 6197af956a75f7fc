package io.intarsia.library.history;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A retention policy with the rules of restic's {@code forget}. It keeps the newest version in each
 * of the most recent days, weeks or months that have a version. A version is kept if any rule keeps
 * it. Days are in UTC, and weeks begin on Monday.
 *
 * @param last the number of newest versions to keep
 * @param daily the number of daily versions to keep
 * @param weekly the number of weekly versions to keep
 * @param monthly the number of monthly versions to keep
 */
public record Retention(int last, int daily, int weekly, int monthly) {
  /** Keeps no versions. */
  public static final Retention NOTHING = new Retention(0, 0, 0, 0);

  public Retention {
    if (Math.min(Math.min(last, daily), Math.min(weekly, monthly)) < 0) {
      throw new IllegalArgumentException("retention counts must not be negative");
    }
  }

  /**
   * Returns the indexes of the versions to keep.
   *
   * @param created the creation times of all versions, oldest first
   */
  Set<Integer> kept(List<Instant> created) {
    Set<Integer> kept = new TreeSet<>();
    for (int i = Math.max(0, created.size() - last); i < created.size(); i++) {
      kept.add(i);
    }
    keep(kept, created, daily, day -> day);
    keep(kept, created, weekly, Retention::week);
    keep(kept, created, monthly, YearMonth::from);
    return kept;
  }

  private static void keep(
      Set<Integer> kept, List<Instant> created, int periods, Function<LocalDate, Object> period) {
    Object newer = "";
    int left = periods;
    for (int i = created.size() - 1; i >= 0 && left > 0; i--) {
      Object current = period.apply(LocalDate.ofInstant(created.get(i), ZoneOffset.UTC));
      if (!current.equals(newer)) {
        kept.add(i);
        left--;
      }
      newer = current;
    }
  }

  private static Object week(LocalDate day) {
    return day.get(IsoFields.WEEK_BASED_YEAR) + "-" + day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
  }
}
