package io.intarsia.maintain.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How an image's symbolic links appear to the host's kernel. */
class GuestLinksTest {
  @ParameterizedTest
  @CsvSource({
    "usr/bin, 0, usr/bin",
    "../usr/lib/os-release, 1, ../usr/lib/os-release",
    "./a..b/, 1, ./a..b/",
    "/dev/null, 0, .//dev/null",
    "/usr/bin/mawk, 2, ../.././/usr/bin/mawk",
    "/../../etc, 1, .././/etc",
    "../../../etc/shadow, 1, ../etc/shadow",
    "link/../../x, 0, x",
    ".., 0, ."
  })
  void changesOnlyTargetsThatCouldLeaveTheImage(String target, int depth, String shown) {
    assertThat(GuestLinks.shown(target, depth)).isEqualTo(shown);
  }

  @Test
  void aCopyOfAnAbsoluteLinkIsStoredAsItWas() {
    assertThat(GuestLinks.stored(GuestLinks.shown("/etc//x/", 3))).isEqualTo("/etc//x/");
    assertThat(GuestLinks.stored(".././etc/x")).isEqualTo(".././etc/x");
  }

  @Test
  void theKernelResolvesRandomLinksInsideTheImage(@TempDir Path directory) throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<String> names = List.of("..", "..", ".", "", "d", "d", "x", "y");
    for (int round = 0; round < 200; round++) {
      Path root = Files.createDirectories(directory.resolve(round + "/d/d")).toRealPath();
      List<Path> links =
          List.of("x", "y", "d/x", "d/y", "d/d/x", "d/d/y").stream().map(root::resolve).toList();
      Files.createDirectories(root.resolve("d/d"));
      for (Path link : links) {
        String target =
            random
                .ints(2 + random.nextInt(4), 0, names.size())
                .mapToObj(names::get)
                .collect(Collectors.joining("/"));
        int depth = root.relativize(link).getNameCount() - 1;
        Files.createSymbolicLink(link, Path.of(GuestLinks.shown(target, depth)));
      }
      for (Path link : links) {
        assertThat(Files.exists(link) ? link.toRealPath() : root).startsWithRaw(root);
      }
    }
  }
}
