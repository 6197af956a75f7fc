package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VersionNumbersTest {
  @Test
  void collapsesConsecutiveNumbersIntoRanges() {
    assertThat(VersionNumbers.of(List.of(7))).hasToString("7");
    assertThat(VersionNumbers.of(List.of(1, 2))).hasToString("1,2");
    assertThat(VersionNumbers.of(List.of(2, 3, 3, 5, 6, 7, 8, 8, 9, 12))).hasToString("2,3,5-9,12");
  }

  @Test
  void aShortenedListCountsVersionsAndMayEndWithinAnImage() {
    var versions =
        Map.of("db", List.of(1), "web", List.of(1, 3, 5, 6, 7, 8), "www", List.of(10, 20, 30));
    assertThat(VersionNumbers.byImage(new TreeMap<>(versions)).within(25))
        .isEqualTo("db@1 web@1,3 and 7 more");
  }
}
