package io.intarsia.bytes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenTextTest {
  @TempDir Path directory = Path.of("");

  @Test
  void ignoresByteOrderMarksAndCarriageReturns() throws IOException {
    for (String mark : List.of("", "\uFEFF")) {
      byte[] bytes = (mark + "\r\n wörd \r\n" + mark + "more\r\n").getBytes(UTF_8);
      assertThat(WrittenText.of(bytes)).isEqualTo("\n wörd \nmore\n");
      assertThat(WrittenText.firstLine(WrittenText.of(bytes))).isEqualTo("wörd");
    }
  }

  @Test
  void namesAFileInAnotherEncoding() throws IOException {
    for (byte[] bytes :
        List.of(
            new byte[9],
            "wörd".getBytes(ISO_8859_1),
            "word".getBytes(UTF_16BE),
            "\uFEFFword".getBytes(UTF_16LE))) {
      Path file = Files.write(directory.resolve("file"), bytes);
      assertThatThrownBy(() -> WrittenText.read(file))
          .isInstanceOf(IOException.class)
          .hasMessage(file + " is not UTF-8 text; save it as UTF-8");
    }
  }
}
