package io.intarsia.maintain.update;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownPlansTest {
  private static final String URL = "http://mirror.test/dists/stable/InRelease";

  private static String release(String expiry, String hash) {
    return """
    -----BEGIN PGP SIGNED MESSAGE-----
    Hash: SHA256

    Suite: stable
    Date: %1$s
    Valid-Until: %1$s
    SHA256:
     %2$s 10 main/binary-amd64/Packages
    -----BEGIN PGP SIGNATURE-----
    %1$s
    """
        .formatted(expiry, hash);
  }

  private final Path directory;

  KnownPlansTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static UpdatePlan plan(String release) {
    RepositoryIndex index = new RepositoryIndex(release);
    return new UpdatePlan(
        List.of(
            "keep app",
            "sources same",
            "state " + index.lasting().digest(),
            "index " + index.digest() + " " + URL));
  }

  private KnownPlans run(String served) {
    return new KnownPlans(directory, _ -> served.getBytes(UTF_8), false);
  }

  @ParameterizedTest
  @CsvSource({"aa, true", "bb, false"})
  void oneImageChecksANewSignatureForAll(String hash, boolean holds) throws IOException {
    String old = release("Fri, 01 Jan 2100 00:00:00 UTC", "aa");
    List.of("first", "second").forEach(image -> run(old).save(image, plan(old), true));
    assertThat(run(old).find("second", true)).isEqualTo(plan(old));

    String renewed = release("Sat, 02 Jan 2100 00:00:00 UTC", hash);
    KnownPlans next = run(renewed);
    assertThat(next.find("first", true)).isNull();
    next.save("first", plan(renewed), true);
    assertThat(next.find("second", true)).isEqualTo(holds ? plan(old) : null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Sat, 01 Jan 2000 00:00:00 UTC", "soon"})
  void aPlanEndsWithItsIndex(String expiry) throws IOException {
    String release = release(expiry, "aa");
    run(release).save("image", plan(release), true);
    assertThat(run(release).find("image", true)).isNull();
  }

  @Test
  void theCacheRevealsNothingAndMayBeDamaged() throws IOException {
    run("").save("image", plan(""), true);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9a-f]*")) {
      Path file = files.iterator().next();
      assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("mirror.test", "keep app");
      Files.write(file, new byte[3]);
    }
    assertThat(run("").find("image", true)).isNull();
  }
}
