package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.library.reference.ImageReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonOutputTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  record Name(byte[] path) {}

  record Values(
      boolean isDefault,
      double seconds,
      Duration age,
      Instant time,
      GapKind kind,
      @JsonKey("a-b") ImageReference version) {}

  record Absent(@Nullable String nothing, Optional<String> missing, Optional<Name> nameKeys) {}

  record Warned(List<String> warnings, List<Warned> inner) {}

  record Streamed(Elements<Long> numbers) {}

  private String print(Object document) throws IOException {
    Gap gap = new Gap(GapKind.MOUNT, "", null, "n", "r", "a", false);
    bytes.reset();
    try (JsonOutput json = new JsonOutput(bytes, () -> List.of("w"), () -> List.of(gap))) {
      json.print(document);
    }
    return bytes.toString(StandardCharsets.UTF_8).replace('"', '\'');
  }

  @Test
  void printsEachKindOfValue() throws IOException {
    var values =
        new Values(
            true,
            1.23456,
            Duration.ofMillis(2900),
            Instant.EPOCH,
            GapKind.TEXT_INDEX,
            new ImageReference("a", 1));
    assertThat(print(List.of(values)))
        .isEqualTo(
            "[{'default':true,'seconds':1.235,'age':2,'time':'1970-01-01T00:00:00Z','kind':'text-index','a-b':'a@1'}]\n");
  }

  @Test
  void nullIsPrintedAndAnEmptyOptionalIsMissing() throws IOException {
    var least = new Absent(null, Optional.empty(), Optional.empty());
    var most = new Absent("a", Optional.of("b"), Optional.of(new Name(new byte[] {'c'})));
    assertThat(print(List.of(least, most)))
        .isEqualTo("[{'nothing':null},{'nothing':'a','missing':'b','path':'c'}]\n");
  }

  @Test
  void aNameThatIsNotUtf8AlsoHasItsBytes() throws IOException {
    assertThat(print(List.of(new Name(new byte[] {'a', -1}))))
        .isEqualTo("[{'path':'a\uFFFD','pathBytes':'Yf8='}]\n");
  }

  @Test
  void onlyTheOutermostObjectEndsWithTheGapsAndWarningsOfTheCommand() throws IOException {
    Warned inner = new Warned(List.of("inner"), List.of());
    assertThat(print(new Warned(List.of("own"), List.of(inner))))
        .isEqualTo(
            "{'inner':[{'warnings':['inner'],'inner':[]}],'gaps':[{'kind':'mount','image':'','version':null,'name':'n','reason':'r','acceptance':'a','accepted':false}],'warnings':['w']}\n");
  }

  @Test
  void printsATreeOfAnyDepth() throws IOException {
    Warned tree = new Warned(List.of(), List.of());
    for (int depth = 0; depth < 50_000; depth++) {
      tree = new Warned(List.of(), List.of(tree));
    }
    assertThat(print(List.of(tree))).endsWith("]}".repeat(50_001) + "]\n");
  }

  @Test
  void aListIsPrintedAsItIsProducedAndStaysOpenAfterAnError() {
    Streamed failing =
        new Streamed(out -> {
          for (long number = 0; bytes.size() == 0 && number < 100_000; number++) {
            out.accept(number);
          }
          throw new IOException(bytes.size() == 0 ? "nothing was printed" : "failed");
        });
    assertThatThrownBy(() -> print(failing)).isInstanceOf(IOException.class).hasMessage("failed");
    assertThat(bytes.toString(StandardCharsets.UTF_8))
        .startsWith("{\"numbers\":[0,1,")
        .doesNotContain("]");
  }

  @Test
  void anErrorBeforeTheFirstValuePrintsNothing() {
    Streamed failing =
        new Streamed(_ -> {
          throw new IOException("failed");
        });
    assertThatThrownBy(() -> print(failing)).hasMessage("failed");
    assertThat(bytes.size()).isZero();
  }
}
