package io.intarsia.maintain.rebase.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.maintain.agent.LastLines;
import io.intarsia.maintain.system.BadChangeException;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages that the tests with real package managers do not provoke. */
class PackageFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Unpacking a (2) ~Preparing to unpack 7.deb~dpkg: error processing archive 7.deb (--unpack):~new b package pre-installation script failed | the update of b failed: new b package
          Unpacking a (2) ~Preparing to unpack 7.deb~dpkg: error processing archive 7.deb (--unpack):~corrupt | summary
          >>> cannot convert~>>> ~>>> [RPM] %post(my-app-3-1.noarch) scriptlet failed, exit status 1 | the update of my-app failed: cannot convert;
          installing package kernel-2-1 needs 9MB more space on the /boot filesystem | summary: the image's file system /boot is full; remove old
          At least 5MB more space needed on the / filesystem. | summary: the image's file system / is full; make room
          E: You don't have enough free space in /run/cache/archives/. | summary: the host's temporary space is full
          gzip: stdout: No space left on device~dpkg: error processing package linux (--configure): | the update of linux failed: a file system is full
          """)
  void namesThePackageAndTheCause(String output, String reason) throws IOException {
    assertThat(explain(output)).hasMessageStartingWith(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no licence~dpkg: error processing package a (--configure):~script returned error exit status 1 | true
          At least 5MB more space needed on the / filesystem. | true
          dpkg: error processing package a (--configure):~script subprocess was killed by signal (Killed) | true
          wget: Temporary failure in name resolution~dpkg: error processing package a (--configure): | true
          E: You don't have enough free space in /run/cache/archives/. | false
          E: Failed to fetch http://mirror.example/a.deb 503 | false
          """)
  void blamesTheChangeIfAPackageFailsWhateverItsScriptSays(String output, boolean isBad)
      throws IOException {
    assertThat(explain(output) instanceof BadChangeException).isEqualTo(isBad);
  }

  private static IOException explain(String output) throws IOException {
    LastLines lines = new LastLines();
    lines.write(output.replace('~', '\n').getBytes(UTF_8));
    return new PackageFailure("web", "apt", "/boot"::equals).explain("summary", lines);
  }
}
