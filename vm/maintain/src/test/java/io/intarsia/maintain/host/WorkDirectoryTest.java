package io.intarsia.maintain.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class WorkDirectoryTest {
  /** Every process opens the other directories' locks when it looks for those of dead processes. */
  @Test
  void isRemovedWhileAnotherProcessHasItsLockOpen() throws Exception {
    Path directory;
    Process other;
    try (WorkDirectory work = WorkDirectory.create()) {
      directory = work.root().resolve("..").normalize();
      other =
          new ProcessBuilder("sh", "-c", "exec 3<\"$0\"; echo; read line", directory + "/lock")
              .start();
      assertThat(other.getInputStream().read()).isEqualTo('\n');
    }
    other.destroy();

    assertThat(directory).doesNotExist();
    assertThat(HostMounts.below(directory)).isEmpty();
  }
}
