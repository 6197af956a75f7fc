package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search index as versions are added and removed, and as its files are lost. */
@Tag("slow")
class SearchIndexTest {
  @TempDir Path tmp;
  private Cli cli = Cli.at(Path.of(""));

  /** Two images that have most files in common. Only the second has a package. */
  @BeforeEach
  void createStore() throws IOException {
    cli = Cli.create(tmp.resolve("store"));
    for (String name : List.of("first", "second")) {
      Path tree = Images.tree(tmp.resolve(name), 7);
      Files.writeString(tree.resolve("etc/" + name), "onlythe" + name);
      if (name.equals("second")) {
        Files.writeString(
            Files.createDirectories(tree.resolve("var/lib/dpkg")).resolve("status"),
            "Package: bash\nStatus: install ok installed\nVersion: 5.2\n\n");
      }
      cli.good("checkin", Images.ext(tmp.resolve(name + ".raw"), "-t ext4", tree, "8M"), name);
    }
  }

  private List<String> images(Object... search) {
    List<String> images = new ArrayList<>();
    cli.json(search).forEach(hit -> images.add(hit.get("image").asString()));
    return images;
  }

  private List<String> versionsWithBash() {
    List<String> versions = new ArrayList<>();
    cli.json("search", "--package", "bash")
        .forEach(hit -> hit.get("images").forEach(version -> versions.add(version.asString())));
    return versions;
  }

  private int filesRead() {
    return cli.json("reindex", "--text").get("files").asInt();
  }

  private List<Path> indexFiles() throws IOException {
    try (Stream<Path> files = Files.walk(cli.store().resolve("search"))) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  void eachContentIsReadOnce() throws IOException {
    assertThat(filesRead()).isBetween(40, 55);
    assertThat(filesRead()).isZero();
    Files.writeString(tmp.resolve("first/etc/new"), "another one");
    Path third = Images.ext(tmp.resolve("third.raw"), "-t ext4", tmp.resolve("first"), "8M");
    cli.good("checkin", third, "third");
    assertThat(filesRead()).isEqualTo(1);
    assertThat(images("search", "--text", "onlythefirst")).containsExactly("first", "third");
  }

  @Test
  void smallVersionsDoNotRewriteLargeIndexSegment() throws IOException {
    images("search", "first");
    Path first = cli.store().resolve("search/files-1/000000.files");
    byte[] large = Files.readAllBytes(first);
    for (int i = 1; i <= 9; i++) {
      Path tree = Files.createDirectory(tmp.resolve("small" + i));
      Files.createFile(tree.resolve("small"));
      cli.good("checkin", Images.ext(tmp.resolve(i + ".raw"), "-t ext2", tree, "256K"), "s" + i);
      assertThat(images("search", "small")).hasSize(i);
    }
    assertThat(first).hasBinaryContent(large);
    assertThat(indexFiles())
        .filteredOn(file -> file.toString().endsWith(".files"))
        .hasSizeLessThan(6);
  }

  /** Otherwise every later search would read the new versions again. */
  @Test
  void persistsUpdatedIndexes() throws IOException {
    images("search", "first");
    versionsWithBash();
    Path files = cli.store().resolve("search/files-1/000000.files");
    Path packages = cli.store().resolve("search/packages.index");
    long filesBytes = Files.size(files);
    long packagesBytes = Files.size(packages);
    Path tree = Files.createDirectory(tmp.resolve("large"));
    for (int i = 0; i < 500; i++) {
      Files.writeString(tree.resolve("large" + i), "number " + i);
    }
    cli.good("checkin", Images.ext(tmp.resolve("large.raw"), "-t ext4", tree, "8M"), "large");
    images("search", "first");
    versionsWithBash();
    assertThat(Files.size(files)).isGreaterThan(filesBytes);
    assertThat(Files.size(packages)).isGreaterThan(packagesBytes);
  }

  /** One character for each byte. */
  private String textIndexBytes() throws IOException {
    StringBuilder bytes = new StringBuilder();
    for (Path file : indexFiles()) {
      if (file.toString().endsWith(".lucene")) {
        bytes.append(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
      }
    }
    return bytes.toString();
  }

  /** Lucene rewrites a segment when a tenth of it is deleted. */
  @Test
  void gcPurgesTextOfRemovedVersions() throws IOException {
    // Otherwise the indexing threads may put a few of the third image's files among many others.
    cli.good("reindex", "--text");
    Path tree = Images.tree(tmp.resolve("tree"), 8);
    Files.writeString(tree.resolve("etc/gone"), "goesaway");
    Path image = Images.ext(tmp.resolve("image"), "-t ext4", tree, "8M");
    cli.good("checkin", image, "third");
    cli.good("reindex", "--text");
    assertThat(textIndexBytes().contains("goesaway")).isTrue();
    cli.good("remove", "third@1", "--purge");
    assertThat(images("search", "--text", "goesaway")).isEmpty();
    cli.good("gc");
    assertThat(textIndexBytes().contains("goesaway")).isFalse();
    cli.good("checkin", image, "again");
    cli.good("reindex", "--text");
    assertThat(images("search", "--text", "goesaway")).containsExactly("again");
  }

  @Test
  void gcWithoutSlackErasesNamesAndWords() throws IOException {
    Files.writeString(tmp.resolve("first/etc/privatename"), "goesaway");
    Path third = Images.ext(tmp.resolve("third.raw"), "-t ext4", tmp.resolve("first"), "8M");
    cli.good("checkin", third, "third");
    cli.good("reindex", "--text");
    assertThat(textIndexBytes().contains("goesaway")).isTrue();
    cli.good("remove", "third", "--all", "--purge");
    cli.good("gc");
    cli.good("config", "gc.slack", "0");
    cli.good("gc");
    assertThat(images("search", "--text", "onlythefirst")).containsExactly("first");
    assertThat(indexFiles())
        .allSatisfy(file ->
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .withFailMessage("%s has erased data", file)
                .doesNotContain("privatename", "goesaway"));
    assertThat(filesRead()).isZero();
  }

  /** A crash leaves truncated or unreferenced files. */
  @Test
  void rebuildsMissingOrTruncatedIndexFiles() throws IOException {
    cli.good("reindex", "--text");
    images("search", "first");
    versionsWithBash();
    Path packages = cli.store().resolve("search/packages.index");
    assertThat(indexFiles()).hasSizeGreaterThan(4).contains(packages);
    long packagesBytes = Files.size(packages);
    for (int i = 0; i < 2 * indexFiles().size(); i++) {
      Path file = indexFiles().get(i / 2);
      if (i % 2 == 0) {
        Files.delete(file);
      } else {
        Images.resize(file, Files.size(file) / 2);
      }
      assertThat(images("search", "first")).as("without %s", file).containsExactly("first");
      assertThat(versionsWithBash()).as("without %s", file).containsExactly("second@1");
      assertThat(packages).hasSize(packagesBytes);
      cli.good("reindex", "--text");
      assertThat(images("search", "--text", "onlythesecond"))
          .as("without %s", file)
          .containsExactly("second");
    }
  }

  @Test
  void hidesHitsWithoutReadPermission() throws IOException {
    cli.good("reindex", "--text");
    cli.good("access", "second", "--grant", "reader.test:read");
    Principal reader = new Principal("reader.test", Set.of(), false);
    try (Library library = Libraries.open(StoreBackend.of(cli.store()), KeySource.NONE, reader)) {
      assertThat(found(library, "onlythefirst")).isEmpty();
      assertThat(found(library, "line")).isNotEmpty().containsOnly("second");
      SearchQuery all = query(null);
      assertThat(library.withUnreadText(all)).isEmpty();
    }
  }

  private static SearchQuery query(@Nullable String text) {
    return new SearchQuery(null, null, null, true, false, FileConditions.NONE, text);
  }

  private static Set<String> found(Library library, String text) {
    try {
      Set<String> images = new TreeSet<>();
      library.search(query(text), hit -> images.add(hit.image()));
      return images;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
