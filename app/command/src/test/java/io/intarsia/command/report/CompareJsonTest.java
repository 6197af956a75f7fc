package io.intarsia.command.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.compare.FileDifference.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompareJsonTest {
  private int comparisons;

  @ParameterizedTest
  @CsvSource({"3, 1", "30000, 4"})
  void comparesAgainOnlyIfTheListsAreTooLongToKeep(int added, int expectedComparisons) {
    List<FileDifference> all = new ArrayList<>();
    all.add(new FileDifference(Kind.MODIFIED, new byte[] {'m'}, List.of("mode")));
    all.addAll(
        Collections.nCopies(added, new FileDifference(Kind.ADDED, new byte[] {'a'}, List.of())));
    all.add(new FileDifference(Kind.REMOVED, new byte[] {-1}, List.of()));
    ComparisonReport.Source source =
        (groups, visitor) -> {
          for (Set<Kind> kinds : groups) {
            comparisons++;
            for (FileDifference each : all) {
              if (kinds.contains(each.kind())) {
                visitor.found(each);
              }
            }
          }
        };
    assertThat(JsonOutput.line(CompareJson.of(source)).replace('"', '\''))
        .isEqualTo(
            "{'added':["
                + "'a',".repeat(added - 1)
                + "'a'],'removed':['\uFFFD'],'modified':[{'path':'m','changed':['mode']}],"
                + "'removedBytes':[{'path':'\uFFFD','pathBytes':'/w=='}]}\n");
    assertThat(comparisons).isEqualTo(expectedComparisons);
  }
}
