package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.command.ExitStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Compares what commands report with the gaps that a test expects. */
public final class GapRuns {
  private GapRuns() {}

  /** The command must exit with 5 and report these gaps, and with 0 once they are accepted. */
  public static void assertOpenUntilAccepted(List<Gap> gaps, Path home, String... words) {
    List<String> acceptances = gaps.stream().map(Gap::acceptance).toList();
    Run open = Run.expecting(ExitStatus.INCOMPLETE, home, inJson(words, List.of()));
    assertThat(gapsOf(open)).isEqualTo(gaps);
    assertThat(open.err()).contains(acceptances);

    Run accepted = Run.good(home, inJson(words, acceptances));
    assertThat(gapsOf(accepted)).isEqualTo(gaps.stream().map(Gap::asAccepted).toList());
  }

  /** The gaps in the JSON document of a command. */
  public static List<Gap> gapsOf(Run run) {
    return JsonMapper.shared().readTree(run.out()).findValues("gaps").stream()
        .flatMap(list -> list.valueStream())
        .map(gap ->
            new Gap(
                GapKind.valueOf(
                    gap.get("kind").asString().toUpperCase(Locale.ROOT).replace('-', '_')),
                gap.get("image").asString(),
                gap.get("version").isNull() ? null : gap.get("version").asInt(),
                gap.get("name").asString(),
                gap.get("reason").asString(),
                gap.get("acceptance").asString(),
                gap.get("accepted").asBoolean()))
        .toList();
  }

  private static String[] inJson(String[] words, List<String> options) {
    return Stream.of(List.of("--json"), List.of(words), options)
        .flatMap(List::stream)
        .toArray(String[]::new);
  }
}
