package io.intarsia.maintain.rebase.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Diff3Test {
  /** The lines are distinct, so that there is only one shortest difference. */
  @Test
  void agreesWithGnuDiff3(@TempDir Path directory) throws Exception {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("-Dintarsia.seed=" + seed);
    Random random = new Random(seed);
    int rounds = Boolean.getBoolean("intarsia.long") ? 5000 : 200;
    int conflicts = 0;
    for (int round = 0; round < rounds; round++) {
      int lines = random.nextInt(20);
      String end = random.nextBoolean() ? "\n" : "\r\n";
      String common = text(random, lines, end, 0);
      String ours = text(random, lines, end, 0.15);
      String theirs = text(random, lines, end, 0.15);
      Files.writeString(directory.resolve("common"), common);
      Files.writeString(directory.resolve("ours"), ours);
      Files.writeString(directory.resolve("theirs"), theirs);
      Process diff3 =
          new ProcessBuilder("diff3", "-m", "-E", "ours", "common", "theirs")
              .directory(directory.toFile())
              .start();
      String expected = new String(diff3.getInputStream().readAllBytes(), UTF_8);
      assertThat(diff3.waitFor()).isBetween(0, 1);
      conflicts += diff3.exitValue();
      assertThat(Diff3.merge(common, ours, theirs))
          .as("%s%n--%n%s%n--%n%s", common, ours, theirs)
          .isEqualTo(diff3.exitValue() == 0 ? expected : null);
    }
    assertThat(conflicts).isBetween(rounds / 10, rounds * 9 / 10);
  }

  private static String text(Random random, int lines, String end, double changeRate) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < lines; i++) {
      String old = "old" + i + end;
      String added = "new" + i + "." + random.nextInt(2) + end;
      String[] changes = {"", added, old + added, added + old};
      text.append(random.nextDouble() < changeRate ? changes[random.nextInt(4)] : old);
    }
    return random.nextInt(5) == 0 ? text.toString().stripTrailing() : text.toString();
  }

  @Test
  void neverAppliesAChangeAmongRepeatedLinesTwice() {
    String common = "top\n-\na\na\na\n-\nend\n";
    assertThat(Diff3.merge(common, "TOP\n-\na\na\n-\nend\n", "top\n-\na\na\n-\nEND\n"))
        .isEqualTo("TOP\n-\na\na\n-\nEND\n");
    assertThat(Diff3.merge(common, "-\ntop\n-\na\na\n-\nend\n", "top\n-\na\na\n-\nend\n"))
        .isEqualTo("-\ntop\n-\na\na\n-\nend\n");
  }
}
