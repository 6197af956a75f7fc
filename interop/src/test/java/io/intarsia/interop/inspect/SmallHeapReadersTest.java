package io.intarsia.interop.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that read, with a heap that is smaller than the paths of the image's files. */
@Tag("slow")
class SmallHeapReadersTest {
  private static final int FILES = 30_000;
  private static final int LINKS = 12_000;
  private static final int DIRECTORIES = 5_000;
  private static final String PADDING = "x".repeat(240);
  private static final String FOLDER = String.join("/", PADDING, PADDING, PADDING, PADDING);

  @TempDir static Path tmp;

  /** The files are all in one directory. The second version has one more. */
  @BeforeAll
  static void createStore() throws IOException {
    Cli.create(tmp.resolve("store"));
    Path folder = Files.createDirectories(tmp.resolve("tree/" + FOLDER));
    checkIn("empty");
    for (int i = 0; i < FILES; i++) {
      Path file = Files.writeString(folder.resolve(i + "-file" + PADDING), "word" + i + "\n");
      if (i < LINKS) {
        Files.createLink(folder.resolve(i + "-link" + PADDING), file);
      }
    }
    for (int i = 0; i < DIRECTORIES; i++) {
      Files.createFile(Files.createDirectory(folder.resolve(i + "-dir")).resolve("in" + i));
    }
    checkIn("mail");
    Files.createFile(folder.resolve("2-new"));
    checkIn("mail");
  }

  private static void checkIn(String image) {
    Tool.script(
        tmp, "mksquashfs tree disk -noappend -quiet -no-progress -no-duplicates -noI -noD -noF");
    Cli.at(tmp.resolve("store")).good("checkin", tmp.resolve("disk"), image);
  }

  /** Runs a command, and returns what a shell filter makes of its output. */
  private static String run(String filter, Object... args) {
    List<String> wrapper =
        List.of(
            "bash",
            "-o",
            "pipefail",
            "-c",
            "_JAVA_OPTIONS='-Xmx48m -Xmn8m' \"$@\" | LC_ALL=C " + filter,
            "bash");
    Cli.Outcome outcome = Cli.end(Cli.at(tmp.resolve("store")).start(wrapper, args), args);
    assertThat(outcome.status()).as(outcome.err()).isZero();
    return new String(outcome.out(), UTF_8).strip();
  }

  @Test
  void searchesWithAndWithoutSavingTheIndex() throws IOException {
    try (Store store = Store.open(tmp.resolve("store"), Access.WRITE);
        Coordination.Held _ = store.parts().coordination().lock(Coordination.Lock.SEARCH)) {
      assertThat(run("cat", "search", "777-file*")).hasLineCount(1).endsWith("(also in 1)");
    }
    assertThat(run("cat", "search", "2-new"))
        .hasLineCount(1)
        .contains("mail@2:")
        .endsWith("/2-new");
    assertThat(run("wc -l", "search", "*", "--image", "mail@1"))
        .asInt()
        .isEqualTo(FILES + LINKS + 2 * DIRECTORIES + 4);
  }

  @Test
  void compares() {
    assertThat(run("tail -1", "compare", "mail@1", "empty"))
        .startsWith("0 added, " + (FILES + LINKS + 2 * DIRECTORIES) + " removed");
    assertThat(run("grep -c '^+word'", "compare", "--patch", "empty", "mail"))
        .asInt()
        .isEqualTo(FILES + LINKS);
    assertThat(run("tail -1", "compare", "mail@1", "mail@2"))
        .startsWith("1 added, 0 removed, 0 modified");
  }

  @Test
  void listsAndExtracts() {
    assertThat(run("grep -c -e -dir/in", "ls", "-R", "mail")).asInt().isEqualTo(DIRECTORIES);
    assertThat(run("tar -tv | grep -c ^h", "extract", "mail:/", "-")).asInt().isEqualTo(LINKS);
  }
}
