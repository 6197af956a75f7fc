package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MessagesTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream err = new PrintStream(bytes, true, StandardCharsets.UTF_8);

  private String written() {
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Test
  void warningReplacesTheProgressBar() {
    Messages messages = Messages.to(new ProgressBar(err));
    messages.begin("reading", 100);
    messages.note("no TPM");
    messages.end();
    assertThat(written()).contains("\r\u001b[Kintarsia: no TPM\n");
  }

  @Test
  void printsEveryMessageButCollectsOnlyWarnings() {
    Messages messages = Messages.withoutProgress(err);
    messages.begin("reading", 100);
    messages.note("no TPM");
    messages.inform("a hint");
    messages.end();
    assertThat(written()).isEqualTo("intarsia: no TPM\nintarsia: a hint\n");
    assertThat(messages.warnings()).containsExactly("no TPM");
  }
}
