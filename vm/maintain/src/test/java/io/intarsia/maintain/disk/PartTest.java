package io.intarsia.maintain.disk;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartTest {
  private static PartitionDetails volume(String name, String type) {
    return new PartitionDetails(
        name,
        StoredPlace.Kind.VOLUME,
        0L,
        4096,
        type,
        null,
        null,
        List.of(),
        null,
        false,
        null,
        null);
  }

  @Test
  void refusesAVolumeWhoseGroupHasASnapshot() {
    Part root = new Part(volume("vg/root", "linear"), List.of());
    assertThatThrownBy(() -> root.requireNoSnapshot(List.of(volume("vg/before", "snapshot"))))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("LVM snapshot vg/before");

    List<PartitionDetails> unaffected =
        List.of(volume("vg2/before", "snapshot"), volume("vg/thin", "thin-snapshot"));
    assertThatCode(() -> root.requireNoSnapshot(unaffected)).doesNotThrowAnyException();
  }
}
