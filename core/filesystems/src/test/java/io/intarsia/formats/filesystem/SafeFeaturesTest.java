package io.intarsia.formats.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SafeFeaturesTest {
  @ParameterizedTest
  @ValueSource(strings = {"ext4", "xfs", "btrfs", "reiserfs", "ntfs", "vfat", "exfat"})
  void theManualHasTheList(String type) throws IOException {
    assertThat(Files.readString(Path.of("../../docs/reference/free-space.md")))
        .contains("| `" + String.join("`, `", SafeFeatures.of(type)) + "` |");
  }

  @Test
  void refusesATypeWithoutAList() {
    assertThatThrownBy(() -> SafeFeatures.require("p1", "f2fs", new FeatureSet()))
        .hasMessageEndingWith("not known to be safe with f2fs");
  }
}
