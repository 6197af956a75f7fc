package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgressJsonTest {
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private long nanos;
  private final Messages messages =
      Messages.to(
          new ProgressJson(new PrintStream(err, true, StandardCharsets.UTF_8), () -> nanos));

  @Test
  void printsBothEndsOfAStepAndOneLineASecond() {
    messages.vm("a \"b\"");
    messages.begin("reading", 15);
    for (int i = 0; i < 15; i++) {
      nanos += 100_000_000;
      messages.advance(1);
    }
    messages.end();
    messages.note("slow");
    messages.inform("done");
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"type":"progress","vm":"a \\"b\\"","step":"reading","doneBytes":0,"totalBytes":15}
            {"type":"progress","vm":"a \\"b\\"","step":"reading","doneBytes":10,"totalBytes":15}
            {"type":"progress","vm":"a \\"b\\"","step":"reading","doneBytes":15,"totalBytes":15}
            {"type":"warning","message":"slow"}
            {"type":"info","message":"done"}
            """);
  }

  @Test
  void throttlesEachVmSeparately() {
    for (int done = 1; done < 4; done++) {
      messages.relay("web", "reading", done, -1);
      messages.relay("db", "reading", done, 9);
    }
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"type":"progress","vm":"web","step":"reading","doneBytes":1,"totalBytes":null}
            {"type":"progress","vm":"db","step":"reading","doneBytes":1,"totalBytes":9}
            """);
  }
}
