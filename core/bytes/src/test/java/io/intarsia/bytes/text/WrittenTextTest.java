package io.intarsia.bytes.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenTextTest {
  @TempDir Path directory = Path.of("");

  @Test
  void decodesUtf8AndUtf16WithOrWithoutByteOrderMark() throws IOException {
    for (String mark : List.of("", "\uFEFF")) {
      for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
        byte[] bytes = (mark + "\r\n wörd \r\nmore\r\n").getBytes(charset);
        assertThat(WrittenText.of(bytes)).isEqualTo("\n wörd \nmore\n");
        assertThat(WrittenText.firstLine(WrittenText.of(bytes))).isEqualTo("wörd");
      }
    }
  }

  @Test
  void rejectsNonTextFileAndReportsItsPath() throws IOException {
    for (byte[] bytes :
        List.of(new byte[9], new byte[] {'w', (byte) 0xf6, 'r', 'd'}, new byte[] {1, 0, 0, 0})) {
      Path file = Files.write(directory.resolve("file"), bytes);
      assertThatThrownBy(() -> WrittenText.read(file))
          .isInstanceOf(IOException.class)
          .hasMessage(file + " is not a text file: save it as UTF-8");
      assertThat(WrittenText.plain(bytes)).isEqualTo(bytes);
    }
  }

  @Test
  void stripsAllByteOrderMarksFromConcatenatedFiles() {
    assertThat(WrittenText.plain("\uFEFFone\r\n\uFEFFtwo".getBytes(UTF_8)))
        .isEqualTo("one\ntwo".getBytes(UTF_8));
  }
}
