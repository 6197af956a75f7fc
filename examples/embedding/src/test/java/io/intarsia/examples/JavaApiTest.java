package io.intarsia.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.extract.TreePatch;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API is what docs/reference/java.md shows. The examples' tests cover its requests. */
class JavaApiTest {
  private static final Path PAGE = Path.of("../../docs/reference/java.md");

  @TempDir Path folder;

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }

  private static Set<String> documentedTypes() throws IOException {
    String table =
        matches("(?s)## Types for programs(.*?)\n## ", Files.readString(PAGE)).getFirst();
    return Set.copyOf(matches("`([A-Z]\\w+)`", table));
  }

  @Test
  void theDocumentedTypesAreInTheApi() throws IOException {
    Set<Class<?>> types = new HashSet<>(ApiTypes.all().keySet());
    // Signatures declare these only as IOException.
    types.addAll(List.of(StoreException.class, DamagedException.class));
    assertThat(types).map(Class::getSimpleName).containsAll(documentedTypes());
  }

  /** Plain values need no entry in the table, unless they belong to the storage engine. */
  @Test
  void signaturesExposeNeitherTheEngineNorServices() throws IOException {
    Set<String> documented = documentedTypes();
    Map<Class<?>, Object> exposed = ApiTypes.all();
    System.out.println("The Java API has " + exposed.size() + " types");
    exposed
        .keySet()
        .removeIf(type -> {
          boolean isValue = type.isRecord() || type.isEnum();
          return documented.contains(type.getNestHost().getSimpleName())
              || Exception.class.isAssignableFrom(type)
              || (isValue && !type.getName().startsWith("io.intarsia.store."));
        });
    assertThat(exposed).as("types that java.md does not list for programs").isEmpty();
  }

  @Test
  void theSnippetsRun() throws IOException, InterruptedException {
    Path store = folder.resolve("store");
    Libraries.create(store, StoreOptions.DEFAULT).close();
    Files.move(SampleDisk.create(folder), folder.resolve("disk.qcow2"));
    String imports =
        ApiTypes.all().keySet().stream()
            .map(type -> "import " + type.getNestHost().getName() + ";\n")
            .collect(Collectors.joining());
    String snippets =
        String.join("\n", matches("(?s)```java\n(.*?)```", Files.readString(PAGE)))
            .replace("/srv/images", store.toString());
    Files.writeString(
        folder.resolve("Snippets.java"),
        imports + "void main() throws IOException {\n" + snippets + "}\n");

    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--class-path=" + System.getProperty("java.class.path"),
                "Snippets.java")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(java.getInputStream().readAllBytes(), UTF_8);
    assertThat(java.waitFor()).as(output).isZero();
    assertThat(output).contains(SampleDisk.OS_RELEASE);
  }

  @Test
  void aLibraryActsAsAGivenUser() throws IOException, InterruptedException {
    StoreLocation store = StoreLocation.of(folder.resolve("store"));
    Secret key = Secret.of(new byte[32]);
    Libraries.createEncrypted(store, StoreOptions.DEFAULT, key).library().close();
    assertThatThrownBy(() -> listWithoutKey(store.directory())).isInstanceOf(KeyException.class);

    CheckInRequest request = CheckInRequest.of(SampleDisk.create(folder), "web");
    Principal anna = new Principal("anna.test", Set.of(), false);
    Principal annaReading =
        new Principal("anna.test", Set.of(), false, new AtMost(AccessRight.READ, Set.of()));
    try (Library owner = Libraries.open(store, () -> key, anna);
        Library reader = Libraries.forUser(owner, annaReading);
        Library other = Libraries.forUser(owner, new Principal("bert.test", Set.of(), false))) {
      owner.checkIn(request, Progress.none());
      assertThat(reader.versions("web")).hasSize(1);
      assertThatThrownBy(() -> reader.checkIn(request, Progress.none()))
          .isInstanceOf(LibraryException.class);
      assertThatThrownBy(() -> other.versions("web")).isInstanceOf(NotFoundException.class);
    }
  }

  private static void listWithoutKey(Path store) throws IOException {
    try (Library library = Libraries.open(store)) {
      library.list();
    }
  }

  @Test
  void treesReadFilesAndWriteThemToTheHost() throws IOException, InterruptedException {
    Path host = Files.createDirectory(folder.resolve("host"));
    try (Library library = Libraries.create(folder.resolve("store"), StoreOptions.DEFAULT)) {
      library.checkIn(CheckInRequest.of(SampleDisk.create(folder), "web"), Progress.none());
      try (OpenTrees trees = library.openTrees()) {
        StoredVersion version = trees.version(ImageReference.parse("web"));
        FileTree tree = version.tree(null);
        TreeEntry file =
            FileTree.entryOf(
                Objects.requireNonNull(version.find(PathReference.parse("web:/etc/os-release"))));
        try (ByteSource bytes = tree.open(file);
            TreePatch patch = tree.patch(host, Progress.none())) {
          assertThat(bytes.read(0, (int) file.size()))
              .asString(UTF_8)
              .isEqualTo(SampleDisk.OS_RELEASE);
          patch.write("/copy".getBytes(UTF_8), file.stored());
        }
      }
    }
    assertThat(host.resolve("copy")).hasContent(SampleDisk.OS_RELEASE);
  }
}
