package io.intarsia.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.restore.definition.DiskSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names of the files and live images that a restore creates. */
class RestoreTargetsTest {
  @TempDir Path directory;

  private RestoreTargets targets(String vm, String target, boolean copies) throws IOException {
    StoredMachine machine =
        new StoredMachine(
            "",
            "",
            List.of(new StoredMachine.Disk(target, "", false, "", "", "")),
            null,
            false,
            StoredMachine.Origin.UNKNOWN,
            List.of(),
            DroppedRanges.NONE);
    return RestoreTargets.of(vm, machine, copies, directory, directory);
  }

  @Test
  void preventsPathTraversalThroughStoredNames() throws IOException {
    assertThat(targets("../a b", "vda", true).disks())
        .containsValue(new DiskSource.File(directory.resolve("a-b-vda.qcow2")));
    assertThatThrownBy(() -> targets("web", "../vda", true)).hasMessageContaining("../vda");
  }

  @Test
  void appendsANumberToNamesInUse() throws IOException {
    Files.createSymbolicLink(directory.resolve("web-vda.qcow2"), Path.of("nowhere"));
    Files.createFile(directory.resolve("web-2_VARS.fd"));
    Files.createFile(directory.resolve("intarsia-vm-web-3.sock"));
    assertThat(targets("web", "vda", true).free(_ -> false, _ -> false).stem()).isEqualTo("web-3");
    assertThat(
            targets("web", "vda", false)
                .free("web-vda"::equals, "intarsia-vm-web-4"::equals)
                .stem())
        .isEqualTo("web-5");
  }
}
