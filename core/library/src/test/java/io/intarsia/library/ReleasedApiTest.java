package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release keep working with later ones. */
class ReleasedApiTest {
  private static Set<String> released() throws IOException {
    try (InputStream list =
        Objects.requireNonNull(
            ReleasedApiTest.class.getResourceAsStream("/released-api-0.1.0.txt"))) {
      return new TreeSet<>(
          new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }

  @Test
  void everythingReleasedIsThere() throws IOException {
    Set<String> missing = released();
    missing.removeIf(line -> line.startsWith(ReleasedApi.ABSTRACT));
    missing.removeAll(ReleasedApi.lines());
    assertThat(missing).as("released, and gone or changed").isEmpty();
  }

  @Test
  void newMethodsOfReleasedInterfacesHaveDefaults() throws IOException {
    Set<String> released = released();
    Set<String> added = new TreeSet<>(ReleasedApi.lines());
    added.removeIf(line -> !line.startsWith(ReleasedApi.ABSTRACT) || released.contains(line));
    added.removeIf(line -> !released.contains("type " + typeOf(line)));
    assertThat(added).as("new abstract methods, which older implementations lack").isEmpty();
  }

  private static String typeOf(String line) {
    String method = line.substring(ReleasedApi.ABSTRACT.length(), line.indexOf('('));
    return method.substring(0, method.lastIndexOf('.'));
  }
}
