package io.intarsia.store.crypt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Every kind of key that release 0.8.0 accepted still opens its store. */
@Tag("slow")
class EarlierKeysTest {
  @TempDir Path directory;

  private final MemoryBlobs raw = new MemoryBlobs();
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "earlier-keys.csv")
  void opensAndAdvisesReplacingAFlawedKey(
      String kind, String file, @Nullable String advice, String keys) throws IOException {
    Blobs.write(raw, KeyFile.KEY, Base64.getDecoder().decode(keys));
    Secret secret = Secret.of(HexFormat.of().parseHex(file));
    KeyRing ring = open(secret);
    assertThat(ring.slotId()).isEqualTo(1);
    if (advice == null) {
      assertThat(warnings).isEmpty();
    } else {
      assertThat(warnings).singleElement().asString().contains(advice, "key remove 1");
    }

    Files.createDirectories(directory.resolve("locks"));
    KeyChanges changes = new KeyChanges(ring, raw, new LocalCoordination(directory));
    switch (kind) {
      case "a binary key" ->
          assertThatThrownBy(() -> changes.add(secret)).hasMessageContaining("already has");
      case "mangled KOI8-R" -> {
        String mangled = new String("пароль".getBytes(Charset.forName("KOI8-R")), UTF_8);
        assertThat(open(Secret.typed("пароль", mangled)).slotId()).isEqualTo(1);
      }
      case "decomposed accents" -> {
        Secret composed = Secret.of("grün und blau".getBytes(UTF_8));
        assertThat(open(composed).slotId()).isEqualTo(1);
        int replacement = changes.add(secret);
        assertThat(open(composed).slotId()).isEqualTo(replacement);
      }
      default -> {}
    }
  }

  private KeyRing open(Secret secret) throws IOException {
    return KeyRing.open(
        raw,
        new KeySource() {
          @Override
          public Secret secret() {
            return secret;
          }

          @Override
          public void warn(String message) {
            warnings.add(message);
          }
        });
  }
}
