package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextOutputTest {
  private static final byte[] HOSTILE = "\u001b[2J\u009b2J\té\r\n".getBytes(StandardCharsets.UTF_8);

  private static String written(boolean terminal, boolean isName) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, terminal)) {
      if (isName) {
        text.name(HOSTILE);
      } else {
        text.text(HOSTILE);
      }
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void escapesControlCharactersOnATerminal() throws IOException {
    assertThat(written(true, true)).isEqualTo("\\x1b[2J\\xc2\\x9b2J\\x09é\\x0d\\x0a");
    assertThat(written(true, false)).isEqualTo("\\x1b[2J\\xc2\\x9b2J\té\\x0d\n");
  }

  @Test
  void writesRawBytesToFiles() throws IOException {
    assertThat(written(false, false).getBytes(StandardCharsets.UTF_8)).isEqualTo(HOSTILE);
  }

  @Test
  void escapesBidirectionalControlCharacters() throws IOException {
    String bidi = "a" + Character.toString(0x202E) + Character.toString(0x2067) + "\u001bא";
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, true)) {
      text.line(bidi);
    }
    try (JsonOutput json = new JsonOutput(out)) {
      json.print(List.of(bidi));
    }
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("a\\xe2\\x80\\xae\\xe2\\x81\\xa7\\x1bא\n[\"a\\u202E\\u2067\\u001Bא\"]\n");
    assertThat(MessageLine.of(bidi)).isEqualTo("a???א");
  }
}
