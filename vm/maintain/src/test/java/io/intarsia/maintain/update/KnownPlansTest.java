package io.intarsia.maintain.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Sat, 02 Jan 2100 00:00:00 UTC | aa | true
          Sat, 02 Jan 2100 00:00:00 UTC | bb | false
          Sat, 01 Jan 2000 00:00:00 UTC | aa | false
          soon                          | aa | false
          """)
  void aPlanSurvivesOnlyANewSignature(
      String expiry, String hash, boolean holds, @TempDir Path directory) {
    String digest =
        RepositoryIndex.of(URL, release("Fri, 01 Jan 2100 00:00:00 UTC", "aa")).digest();
    UpdatePlan plan = new UpdatePlan(List.of("keep app", "index " + digest + " " + URL));
    byte[] served = release(expiry, hash).getBytes(UTF_8);
    new KnownPlans(directory, _ -> served, false).save("image", plan, true);

    KnownPlans next = new KnownPlans(directory, _ -> served, false);
    assertThat(next.find("another", true)).isNull();
    UpdatePlan found = next.find("image", true);
    assertThat(found == null ? null : found.omissions()).isEqualTo(holds ? plan.omissions() : null);
  }
}
