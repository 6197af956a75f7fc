package io.intarsia.command.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.text.NameList;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ColumnsTest {
  private final Shortening shortening = Shortening.forTerminal();

  private static List<String> names(String prefix, int count) {
    return IntStream.range(1000, 1000 + count).mapToObj(i -> prefix + i).toList();
  }

  private List<String> print(Columns<Integer> columns, Integer... rows) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, false, shortening)) {
      columns.print(text, List.of(rows));
    }
    return out.toString(UTF_8).lines().toList();
  }

  @Test
  void aTableThatFitsKeepsItsLists() throws IOException {
    var columns = new Columns<Integer>().left("IMAGES", n -> NameList.of(names("web", n), " "));
    assertThat(print(columns, 23)).containsExactly("IMAGES", String.join(" ", names("web", 23)));
    assertThat(shortening.warnings()).isEmpty();
  }

  @Test
  void listsShareTheRoomThatTheOtherColumnsLeave() throws IOException {
    var columns =
        new Columns<Integer>()
            .left("ADVISORY", _ -> "x".repeat(80))
            .left("FROM", n -> NameList.of(names("base", n), ", "))
            .left("ONLY IN", n -> NameList.of(names("web", n), " "))
            .wrappedIfAny("CVE", n -> NameList.of(names("CVE-2024-", n), " "), List.of(500));
    List<String> lines = print(columns, 1, 500);
    assertThat(lines).allMatch(line -> line.length() <= Shortening.MAX_LINE_CHARS);
    assertThat(lines.get(2)).contains("base1001 and 498 more", "web1001 and 498 more");
    assertThat(String.join("\n", lines)).containsSubsequence(names("CVE-2024-", 500));
    assertThat(shortening.warnings()).singleElement().asString().contains("--json");
  }
}
