package io.intarsia.store.crypt;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.error.KeyException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretTest {
  private static Secret text(String text) throws KeyException {
    return Secret.of(text.getBytes(UTF_8));
  }

  @Test
  void ignoresEncodingByteOrderMarkAndSurroundingWhitespace() throws KeyException {
    for (String words :
        List.of("päss", "a passphrase of many words", "0123456789abcdef".repeat(4))) {
      for (String file : List.of("%s", "%s\n", "%s\r\n", "\uFEFF%s\r\n", "%s \n\n", "\n%s")) {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
          Secret saved = Secret.of(file.replace("%s", words).getBytes(charset));
          assertThat(saved).isEqualTo(text(words));
          assertThat(saved.isRandom()).isEqualTo(words.length() == 64);
        }
      }
    }
    assertThat(text("päss")).hasToString("secret");
  }

  @Test
  void normalizesAccentsAndSpaces() throws KeyException {
    assertThat(text("gru\u0308n\u00A0und blau\u3000")).isEqualTo(text("grün und blau"));
    assertThat(Secret.typed("gru\u0308n", "gru\u0308n")).isEqualTo(text("grün"));
    assertThat(text("x²")).isNotEqualTo(text("x2"));
  }

  @Test
  void refusesBlankAndUndecodableNewKeys() throws KeyException {
    for (String blank : List.of(" ", "\n\n", "\uFEFF\r\n", "\u00A0\u200B", " ".repeat(40))) {
      for (Charset charset : List.of(UTF_8, UTF_16LE)) {
        Secret secret = Secret.of(("\uFEFF" + blank).getBytes(charset));
        assertThatThrownBy(secret::requireSound).hasMessageContaining("is blank");
      }
    }
    assertThatThrownBy(text("gr\uFFFDn")::requireSound).hasMessageContaining("not be decoded");
    String edited = "a long line that was edited with a cursor key\033[D";
    assertThatThrownBy(Secret.typed(edited, edited)::requireSound)
        .hasMessageContaining("control characters");
    for (byte[] bytes : List.of(new byte[31], new byte[] {'g', 'r', (byte) 0xfc, 'n'})) {
      assertThatThrownBy(Secret.of(bytes)::requireSound).hasMessageContaining("neither UTF-8");
    }
    Secret.of(new byte[32]).requireSound();
  }

  @Test
  void parses64HexDigitsAsKeyIgnoringCaseAndDashes() throws KeyException {
    String digits = "0123456789abcdef".repeat(4);
    String written = Secret.format(java.util.HexFormat.of().parseHex(digits));
    assertThat(written).startsWith("01234567-89abcdef-").hasSize(71);
    assertThat(text(written))
        .isEqualTo(text(digits))
        .isEqualTo(text(digits.toUpperCase(java.util.Locale.ROOT) + "\n"));
    assertThat(text(digits).isRandom()).isTrue();
    assertThat(text(digits.substring(1)).isRandom()).isFalse();
  }

  @Test
  void rejectsEmptyAndOversizedSecrets() {
    assertThatThrownBy(() -> text("\n")).isInstanceOf(KeyException.class);
    assertThatThrownBy(() -> Secret.of(new byte[0])).isInstanceOf(KeyException.class);
    assertThatThrownBy(() -> Secret.of(new byte[Secret.MAX_LENGTH + 1]))
        .isInstanceOf(KeyException.class);
  }
}
