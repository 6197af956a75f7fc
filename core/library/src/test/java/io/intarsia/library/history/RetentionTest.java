package io.intarsia.library.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
  /** The years 2026 and 2027 meet in one week; 2027-01-03 is its Sunday. */
  private static final List<Instant> CREATED =
      Stream.of(
              "2026-10-31T23:59:59Z",
              "2026-11-01T00:00:00Z",
              "2026-12-28T01:00:00Z",
              "2026-12-31T10:00:00Z",
              "2026-12-31T20:00:00Z",
              "2027-01-01T00:00:00Z",
              "2027-01-03T12:00:00Z",
              "2027-01-04T12:00:00Z")
          .map(Instant::parse)
          .toList();

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 0, ''",
    "3, 0, 0, 0, 5 6 7",
    "99, 0, 0, 0, 0 1 2 3 4 5 6 7",
    "0, 1, 0, 0, 7",
    "0, 4, 0, 0, 4 5 6 7",
    "0, 0, 2, 0, 6 7",
    "0, 0, 3, 0, 1 6 7",
    "0, 0, 0, 3, 1 4 7",
    "0, 0, 0, 9, 0 1 4 7",
    "2, 3, 1, 2, 4 5 6 7",
  })
  void keepsTheNewestOfEachPeriod(int last, int daily, int weekly, int monthly, String kept) {
    assertThat(new Retention(last, daily, weekly, monthly).kept(CREATED))
        .map(String::valueOf)
        .containsExactly(kept.isEmpty() ? new String[0] : kept.split(" "));
  }

  @Test
  void numbersAreNotNegative() {
    assertThatThrownBy(() -> new Retention(1, -1, 0, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
