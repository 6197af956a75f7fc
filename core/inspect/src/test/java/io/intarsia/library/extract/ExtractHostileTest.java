package io.intarsia.library.extract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Extracts malicious trees that try to write outside the destination. */
@Tag("disk")
class ExtractHostileTest {
  @TempDir private Path temporary;

  private StoredTree tree;
  private Path into;

  @BeforeEach
  void createStore() throws IOException {
    tree = new StoredTree(temporary.resolve("store"));
    into = temporary.resolve("playground/in");
  }

  @AfterEach
  void assertNothingEscaped() throws IOException {
    tree.close();
    try (var siblings = Files.list(temporary)) {
      assertThat(siblings.map(path -> path.getFileName().toString()))
          .isSubsetOf("store", "playground", "elsewhere");
    }
    try (var siblings = Files.list(temporary.resolve("playground"))) {
      assertThat(siblings).containsExactly(into);
    }
  }

  @Test
  void skipsInvalidFileNames() throws IOException {
    DirectoryEntry root =
        tree.directory(
            "",
            0755,
            tree.directory("..", 0755, tree.file("escaped", "x")),
            tree.file(".", "x"),
            tree.file("../escaped", "x"),
            tree.file("/etc/escaped", "x"),
            tree.file("a/b", "x"),
            tree.file("zero\0byte", "x"),
            tree.file("n".repeat(300), "x"),
            tree.directory("d".repeat(256), 0755),
            StoredTree.symlink("../link", "/"),
            StoredTree.special("../fifo", FileType.FIFO),
            tree.file("good", "good"));

    List<String> notes = tree.extract(root, into);

    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith("files were skipped because their names are invalid on this host: 10 files");
    assertThat(names()).containsExactly("good");
  }

  @Test
  void skipsAnEmptyNameBelowTheRoot() throws IOException {
    DirectoryEntry root = tree.directory("", 0755, tree.directory("d", 0755, tree.file("", "x")));

    assertThat(tree.extract(root, into)).hasSize(1);
    assertThat(into.resolve("d")).isEmptyDirectory();
  }

  @Test
  void doesNotWriteThroughASymlinkWithADuplicateName() throws IOException {
    Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
    DirectoryEntry root =
        tree.directory(
            "",
            0755,
            tree.directory(
                "d",
                0755,
                StoredTree.symlink("x", elsewhere.toString()),
                tree.directory("x", 0777, tree.file("escaped", "x"))),
            StoredTree.symlink("y", elsewhere + "/file"),
            tree.file("y", "escaped"));

    List<String> notes = tree.extract(root, into);

    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith("files were skipped because of duplicate names within a directory: 2 files");
    assertThat(elsewhere).isEmptyDirectory();
    assertThat(into.resolve("d/x")).isSymbolicLink();
  }

  @Test
  void neitherFollowsNorOverwritesExistingEntries() throws IOException {
    Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
    Files.createDirectories(into);
    Files.createSymbolicLink(into.resolve("etc"), elsewhere);
    DirectoryEntry root =
        tree.directory(
            "", 0755, tree.file("a", "x"), tree.directory("etc", 0755, tree.file("f", "x")));

    assertThatThrownBy(() -> tree.extract(root, into))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("/etc' already exists");
    assertThat(elsewhere).isEmptyDirectory();
    assertThat(names()).containsExactly("etc");
  }

  @Test
  void ignoresBogusHardLinkGroups() throws IOException {
    DirectoryEntry root =
        tree.directory(
            "",
            0755,
            tree.file("a", "one"),
            tree.file("b", "two"),
            tree.directory("c", 0755),
            StoredTree.symlink("d", "a"));

    tree.extract(root, into, List.of(paths("/a", "/b", "/c", "/d", "/../escaped", "/none", "x")));

    assertThat(into.resolve("a")).hasContent("one");
    assertThat(into.resolve("b")).hasContent("two");
    assertThat(Files.getAttribute(into.resolve("a"), "unix:nlink")).isEqualTo(1);
  }

  @Test
  void clearsSetIdBitsIfOwnershipIsNotPreserved() throws IOException {
    DirectoryEntry nobody = tree.file("nobody", 06755, "x", 0xFFFF_FFFFL, List.of());

    List<String> notes = tree.extract(tree.directory("", 0755, nobody), into);

    assertThat((Integer) Files.getAttribute(into.resolve("nobody"), "unix:mode") & 07777)
        .isEqualTo(0755);
    assertThat(notes)
        .containsExactly(
            "ownership was not preserved (requires root): /nobody",
            "setuid and setgid bits were cleared because ownership was not preserved: /nobody");
  }

  @Test
  void summarizesXattrsThatTheHostRejects() throws IOException {
    List<Xattr> bad =
        List.of(
            new Xattr(StoredTree.bytes("nonsense.a"), new byte[1]),
            new Xattr(StoredTree.bytes("user.\0x"), new byte[1]),
            new Xattr(StoredTree.bytes("user." + "n".repeat(300)), new byte[1]));
    long uid = StoredTree.ownerId("uid");
    DirectoryEntry root =
        tree.directory(
            "", 0755, tree.file("a", 0644, "x", uid, bad), tree.file("b", 0644, "x", uid, bad));

    assertThat(tree.extract(root, into))
        .hasSize(2)
        .anySatisfy(note -> assertThat(note).startsWith("other extended attributes"))
        .allSatisfy(note -> assertThat(note).endsWith("files, including /a"));
  }

  @Test
  void skipsAFileThatIsTooLargeForTheHost() throws IOException {
    DirectoryEntry root =
        tree.directory(
            "", 0755, StoredTree.withFalseSize("huge", Long.MAX_VALUE), tree.file("small", "x"));

    assertThat(tree.extract(root, into))
        .singleElement()
        .asString()
        .contains("too large for the destination file system", "/huge");
    assertThat(names()).containsExactly("small");
  }

  @Test
  void skipsAndReportsEntriesThatCannotBeCreated() throws IOException {
    DirectoryEntry root =
        tree.directory(
            "",
            0755,
            StoredTree.special("log\u001b[2J", FileType.SOCKET),
            StoredTree.unread("unread"),
            StoredTree.symlink("empty", ""),
            StoredTree.symlink("long", "x".repeat(5000)),
            StoredTree.symlink("zero", "a\0b"));

    List<String> notes = tree.extract(root, into);

    assertThat(notes).hasSize(4);
    assertThat(notes.getFirst()).endsWith("/log?[2J");
    assertThat(notes).anySatisfy(note -> assertThat(note).contains("encrypted: /empty"));
    assertThat(notes.getLast()).contains("targets are invalid on this host: 2 files");
    assertThat(into).isEmptyDirectory();
  }

  @Test
  void extractsTreesDeeperThanPathAndDescriptorLimits() throws IOException {
    int depth = 400;
    String name = "a directory with a name";
    DirectoryEntry below = tree.directory(name, 0700, tree.file("bottom", "x"));
    for (int i = 1; i < depth; i++) {
      below = tree.directory(name, 0700, below, tree.file("file", "x"));
    }

    assertThat(tree.extract(tree.directory("", 0755, below), into)).isEmpty();

    Process find =
        new ProcessBuilder("find", into.toString(), "-type", "f", "-printf", "x").start();
    assertThat(find.getInputStream().readAllBytes()).hasSize(depth);
    Process remove = new ProcessBuilder("rm", "-rf", into.resolve(name).toString()).start();
    assertThat(remove.onExit().join().exitValue()).isZero();
  }

  private static List<byte[]> paths(String... paths) {
    return Arrays.stream(paths).map(StoredTree::bytes).toList();
  }

  private List<String> names() throws IOException {
    try (var entries = Files.list(into)) {
      return entries
          .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
          .map(path -> path.getFileName().toString())
          .sorted()
          .toList();
    }
  }
}
