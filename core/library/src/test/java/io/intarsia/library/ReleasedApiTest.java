package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release keep working with later ones. */
class ReleasedApiTest {
  private static final Path LISTS = Path.of("../../core/library/src/test/resources");

  /** The API of all releases. Lines are only ever added. */
  private static final Path RELEASED = LISTS.resolve("released-api.txt");

  /** The types and members that the list contains, although they belong to the engine. */
  private static final Path INTERNAL = LISTS.resolve("internal-api.txt");

  private static Set<String> released() throws IOException {
    Set<String> lines = new TreeSet<>(Files.readAllLines(RELEASED));
    Set<String> internal = internal();
    lines.removeIf(line -> internal.contains(typeOf(line)) || internal.contains(subjectOf(line)));
    assertThat(lines).isNotEmpty();
    return lines;
  }

  private static Set<String> internal() throws IOException {
    Set<String> names = new TreeSet<>(Files.readAllLines(INTERNAL));
    names.removeIf(line -> line.isEmpty() || line.startsWith("#"));
    return names;
  }

  @Test
  void exemptionsCoverOnlyTheEngine() throws IOException {
    Set<String> api = ReleasedApi.lines();
    for (String name : internal()) {
      if (name.contains("(")) {
        assertThat(name.substring(name.indexOf('('))).as(name).contains(ReleasedApi.ENGINE);
      } else {
        assertThat(api.contains("type " + name)).as("the API exposes " + name).isFalse();
      }
    }
  }

  @Test
  void libraryAndLibrariesAreFrozen() throws IOException {
    Set<String> added = new TreeSet<>(ReleasedApi.lines());
    added.removeIf(line -> !line.matches("call io\\.intarsia\\.library\\.Librar(y|ies)\\..*"));
    added.removeAll(released());
    assertThat(added)
        .as("Library and Libraries are frozen; extend LibraryServices or LocalServices instead")
        .isEmpty();
  }

  @Test
  void releasedApiIsStillPresent() throws IOException {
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

  /** The type, field or signature that a line describes. */
  private static String subjectOf(String line) {
    return line.split(" ", 3)[1];
  }

  private static String typeOf(String line) {
    String subject = subjectOf(line);
    if (line.startsWith("type ") || line.startsWith("extends ")) {
      return subject;
    }
    String member = subject.split("\\(", 2)[0];
    return member.substring(0, member.lastIndexOf('.'));
  }
}
