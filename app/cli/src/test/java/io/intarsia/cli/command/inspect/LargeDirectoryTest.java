package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory that is stored in several parts, and moved between two versions. */
class LargeDirectoryTest {
  private static final int FILES = 4200;

  @TempDir static Path home;

  @BeforeAll
  static void createStore() throws Exception {
    Path directory = Files.createDirectories(home.resolve("tree/old"));
    for (int i = 0; i < FILES; i++) {
      Files.createFile(directory.resolve("f" + (10_000 + i)));
    }
    Files.writeString(
        directory.resolve("METADATA"), "Metadata-Version: 2.1\nName: moved\nVersion: 1.0\n");
    checkIn();
    Files.move(directory, home.resolve("tree/moved.dist-info"));
    checkIn();
  }

  private static void checkIn() throws Exception {
    DiskScript.run(home, "rm -f disk; mke2fs -q -N 5000 -d tree disk 4M");
    Run.good(home, "checkin", home.resolve("disk").toString(), "many");
  }

  @Test
  void findsPackagesInAPartThatHadNoneElsewhere() {
    assertThat(Run.good(home, "packages", "many@1").text()).doesNotContain("moved");
    assertThat(Run.good(home, "packages", "many@2").text()).contains("moved");
  }

  @Test
  void paginatesAComparison() throws Exception {
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor visitor = new PageVisitor(library, new Principal("admin", Set.of(), true))) {
      String address = "/compare/many/1/many/2";
      assertThat(visitor.text(address)).contains("4202 added", "4202 removed", "/old/ 4201");
      assertThat(visitor.text(address + "?in=/old/&from=200"))
          .contains("0 added", "4201 removed", "f10199", "f10398")
          .doesNotContain("f10198", "f10399");
      assertThat(visitor.text(address + "?from=99999")).contains("f14199").doesNotContain("f14198");
    }
  }
}
