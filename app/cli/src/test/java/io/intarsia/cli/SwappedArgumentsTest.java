package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwappedArgumentsTest {
  @TempDir Path home;

  @Test
  void aFileInPlaceOfANameGetsAHint() {
    Run.good(home, "init");
    for (String file : new String[] {"web.raw", home + "/disk"}) {
      assertThat(Run.at(home, "checkin", "web", file).err())
          .contains("swapped: expected FILE NAME");
      assertThat(Run.at(home, "checkout", file, "web").err())
          .contains("swapped: expected NAME[@V] FILE");
      assertThat(Run.at(home, "checkout", "web", file).err())
          .contains("no image")
          .doesNotContain("swapped");
    }
  }
}
