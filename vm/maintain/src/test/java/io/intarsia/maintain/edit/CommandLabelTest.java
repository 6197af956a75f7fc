package io.intarsia.maintain.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandLabelTest {
  @Test
  void tellsCommandsApartWithoutShowingArgumentsOrVariables() {
    List<String> labels =
        List.of(
            CommandLabel.of(List.of("join", "A=1 B=2"), List.of()),
            CommandLabel.of(List.of("join", "A=1", "B=2"), List.of()),
            CommandLabel.of(List.of("join", "A=1"), List.of("B=2")),
            CommandLabel.of(List.of("join", "A=1"), List.of("B=3")));
    assertThat(labels)
        .doesNotHaveDuplicates()
        .allMatch(label -> label.matches("join \\(command \\p{XDigit}{8}\\)"))
        .endsWith(CommandLabel.of(List.of("join", "A=1"), List.of("B=3")));
  }
}
