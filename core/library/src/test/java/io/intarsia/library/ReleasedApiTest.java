package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release keep working with later ones. */
class ReleasedApiTest {
  private static final Path LISTS = Path.of("src/test/resources");

  /** The release at which {@link Library} and {@link Libraries} were frozen. */
  private static final Path FROZEN = LISTS.resolve("released-api-f07e40c0.txt");

  /** The API of all releases. */
  private static Set<String> released() throws IOException {
    Set<String> lines = new TreeSet<>();
    try (DirectoryStream<Path> lists = Files.newDirectoryStream(LISTS, "released-api-*.txt")) {
      for (Path list : lists) {
        lines.addAll(Files.readAllLines(list));
      }
    }
    assertThat(lines).isNotEmpty();
    return lines;
  }

  @Test
  void libraryAndLibrariesAreFrozen() throws IOException {
    Set<String> added = new TreeSet<>(ReleasedApi.lines());
    added.removeIf(line -> !line.matches("call io\\.intarsia\\.library\\.Librar(y|ies)\\..*"));
    Files.readAllLines(FROZEN).forEach(added::remove);
    assertThat(added)
        .as("Library and Libraries are frozen; use a small internal interface instead")
        .isEmpty();
  }

  @Test
  void everythingReleasedIsThere() throws IOException {
    Set<String> missing = released();
    missing.removeIf(line -> line.startsWith(ReleasedApi.ABSTRACT));
    missing.removeAll(ReleasedApi.lines());
    assertThat(missing).as("released API that was removed or changed").isEmpty();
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
