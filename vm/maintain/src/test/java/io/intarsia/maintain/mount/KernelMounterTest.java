package io.intarsia.maintain.mount;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What images may have the kernel mount. */
class KernelMounterTest {
  @Test
  void theNameOfASubvolumeGivesNoOptions() {
    assertThatThrownBy(() ->
            new KernelMounter(true).mount(Path.of("none"), "btrfs", Path.of("none"), "/@,suid"))
        .hasMessageContaining("comma");
  }
}
