package io.intarsia.command.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyInputTest {
  @TempDir Path directory;

  private static KeyInput input(@Nullable Path file, String command) {
    Map<String, String> environment = Map.of("INTARSIA_KEY_COMMAND", command);
    return new KeyInput(
        file, Streams.silent(OutputStream.nullOutputStream(), environment), _ -> {});
  }

  private static Secret secret(String text) throws IOException {
    return Secret.of(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void obtainsTheKeyOnceUntilItIsReadAgain() throws IOException {
    Path file = directory.resolve("key");
    for (KeyInput keys : new KeyInput[] {input(file, ""), input(null, "cat '" + file + "'")}) {
      Files.writeString(file, "first");
      assertThat(keys.secret()).isEqualTo(secret("first"));
      Files.writeString(file, "second");
      assertThat(keys.alternative()).as("a wrong key is not read twice").isNull();
      KeyInput other = keys.ofOtherStore(null, "--from-key-file");
      assertThat(other.secret()).isEqualTo(secret("first"));
      assertThat(keys.reread()).isEqualTo(secret("second"));
      assertThat(other.secret()).isEqualTo(secret("second"));
      Files.writeString(file, "third");
      assertThat(keys.alternative()).isEqualTo(secret("third"));
    }
  }

  @Test
  void neverReadsAPipeAgain() throws Exception {
    String pipe = directory.resolve("pipe").toString();
    assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("sh", "-c", "echo words >\"$0\"", pipe).start();
    KeyInput keys = input(Path.of(pipe), "");
    assertThat(keys.secret()).isEqualTo(secret("words"));
    assertThat(writer.waitFor()).isZero();
    assertThat(keys.reread()).isNull();
    assertThat(keys.secret()).isEqualTo(secret("words"));
  }

  @Test
  void stopsAKeyCommandThatDoesNotEnd() {
    assertThatThrownBy(() -> input(null, "yes").secret()).hasMessageContaining("printed too much");
    assertThatThrownBy(() -> new KeyProgram("V", "sleep 600").run(false, Duration.ofMillis(1)))
        .hasMessageContaining("did not finish");
  }
}
