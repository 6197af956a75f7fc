package io.intarsia.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.maintain.bind.Bind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which versions get an image's binds. Anna owns the image, and Bob may add versions to it. */
class ImageBindsTest {
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);
  private static final Principal BOB = new Principal("bob.test", Set.of(), false);
  private static final Principal TOKEN =
      new Principal("anna.test", Set.of(), false, new AtMost(AccessRight.WRITE, Set.of()));

  private final Path directory;
  private final LocalServices library;
  private final Intarsia program;
  private final Path secret;
  private final long id;
  private List<Bind> given = List.of();
  private VersionTrust commands = VersionTrust.ADMINISTRATOR;

  ImageBindsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    library = LocalServices.of(Libraries.create(directory.resolve("store"), 64 << 10));
    secret = Files.writeString(directory.resolve("secret"), "secret");
    OutputStream none = OutputStream.nullOutputStream();
    program =
        new Intarsia(
            new Streams(
                InputStream.nullInputStream(),
                new StandardOutput(none),
                new PrintStream(none),
                false,
                false,
                Map.of(
                    "HOME", directory.toString(),
                    "INTARSIA_HOST_CONFIG", directory.resolve("config.toml").toString())));
    checkIn(ANNA, "web");
    checkIn(BOB, "other");
    library.changeAccess("web", List.of(new AccessGrant(BOB.name(), AccessRight.WRITE)));
    id = library.image("web").id();
    configure("id = " + id);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private void checkIn(Principal user, String image) throws IOException {
    Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
    try (LocalServices own = library.forUser(user)) {
      own.checkIn(CheckInRequest.builder(image).file(disk).format("raw").build(), Progress.none());
    }
  }

  private void configure(String lines) throws IOException {
    Files.writeString(
        directory.resolve("binds.toml"), "[web]\nbind = ['%s:/auth']\n%s".formatted(secret, lines));
  }

  private List<String> paths(String version, String... merged) throws IOException {
    List<ImageReference> others = new ArrayList<>();
    for (String each : merged) {
      others.add(ImageReference.parse(each));
    }
    return new ImageBinds(program, library, given, List.of("web"))
        .of(ImageReference.parse(version), others, commands).stream().map(Bind::path).toList();
  }

  @Test
  void onlyTheNamedImageGetsThem() throws IOException {
    given = List.of(Bind.read(secret + ":/more"), Bind.read(secret + ":/auth"));
    assertThat(paths("web@1")).containsExactly("/more", "/auth");
    assertThat(paths("other@1", "web@1")).isEmpty();
  }

  @Test
  void anotherImageCannotTakeOverTheName() throws IOException {
    library.rename("web", "old");
    library.rename("other", "web");
    configure("trust = ['*']\nid = " + id);
    assertThatThrownBy(() -> paths("web@1")).hasMessageContaining("the id of another image");

    library.remove(ImageReference.parse("web"), true);
    library.remove(ImageReference.parse("old"), true);
    checkIn(BOB, "web");
    assertThatThrownBy(() -> paths("web")).hasMessageContaining("the id of another image");
  }

  @Test
  void theProgramsOfOtherAccountsGetThemOnlyIfTheHostTrustsThose() throws IOException {
    checkIn(BOB, "web");
    checkIn(TOKEN, "web");
    assertThat(paths("web@1")).containsExactly("/auth");
    assertThatThrownBy(() -> paths("web@2")).hasMessageContaining("the user bob.test");
    assertThatThrownBy(() -> paths("web@1", "other@1")).hasMessageContaining("other@1");

    configure("trust = ['bob.test']\nid = " + id);
    assertThat(paths("web@2", "other@1")).containsExactly("/auth");
    assertThatThrownBy(() -> paths("web@3")).hasMessageContaining("limited token");

    configure("trust = ['*']\nid = " + id);
    assertThat(paths("web@3")).containsExactly("/auth");
  }

  @Test
  void soDoTheCommandsThatTheyHaveSaved() throws IOException {
    commands = VersionTrust.ofUser(ANNA.name());
    assertThat(paths("web@1")).containsExactly("/auth");
    commands = VersionTrust.ofUser(BOB.name());
    assertThatThrownBy(() -> paths("web@1")).hasMessageContainingAll("--run", "the user bob.test");
  }

  @Test
  void mistakesInTheFileAreNamed() throws IOException {
    configure("");
    assertThatThrownBy(() -> paths("web@1")).hasMessageContainingAll("anna.test", "id = " + id);
    for (String line : List.of("id = 'one'", "trust = 'bob.test'", "binds = []")) {
      configure(line);
      assertThatThrownBy(() -> paths("web@1")).hasMessageContaining("[web] must be a table");
    }
    configure("id =");
    assertThatThrownBy(() -> paths("web@1")).hasMessageContaining("binds.toml:3: invalid TOML");
  }
}
