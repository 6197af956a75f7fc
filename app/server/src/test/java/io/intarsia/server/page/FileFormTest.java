package io.intarsia.server.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class FileFormTest {
  private static final String FIELD =
      "--xyz\r\nContent-Disposition: form-data; name=\"image\"\r\n\r\nweb\r\n";
  private static final String HEAD =
      "--xyz\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.raw\"\r\n"
          + "Content-Type: application/octet-stream\r\n\r\n";
  private static final String END = "\r\n--xyz--\r\n";

  private static FileForm open(String form, int sent) throws IOException {
    byte[] all = form.getBytes(StandardCharsets.ISO_8859_1);
    return FileForm.open(new ByteArrayInputStream(Arrays.copyOf(all, sent)), "xyz", all.length);
  }

  @Test
  void readsAFileThatContainsTheBoundary() throws IOException {
    String file = "\0\r\n--xyz\r\n\u00ff";
    String all = FIELD + HEAD + file + END;
    FileForm form = open(all, all.length());
    assertThat(form.fields().get("image")).isEqualTo("web");
    assertThat(form.length()).isEqualTo(file.length());
    assertThat(form.file().readAllBytes()).isEqualTo(file.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void rejectsATruncatedForm() throws IOException {
    String all = FIELD + HEAD + "bytes" + END;
    FileForm truncatedInFile = open(all, all.length() - END.length() - 2);
    assertThatThrownBy(() -> truncatedInFile.file().readAllBytes())
        .isInstanceOf(EOFException.class);
    FileForm truncatedInTrailer = open(all, all.length() - 3);
    assertThatThrownBy(() -> truncatedInTrailer.file().readAllBytes())
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void rejectsAFormWithoutAFile() {
    String all = FIELD + "--xyz--\r\n";
    assertThatThrownBy(() -> open(all, all.length())).isInstanceOf(MalformedMessageException.class);
  }
}
