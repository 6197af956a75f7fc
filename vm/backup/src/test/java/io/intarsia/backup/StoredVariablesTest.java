package io.intarsia.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Virsh;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredVariablesTest {
  @TempDir Path directory;

  private static StoredVariables stored(String element, Path file) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      Files.copy(file, out);
    }
    return StoredVariables.of(
        new StoredMachine(
            "<domain><os>" + element + "</os></domain>",
            "",
            List.of(),
            compressed.toByteArray(),
            false,
            StoredMachine.Origin.UNKNOWN,
            List.of(),
            DroppedRanges.NONE));
  }

  @Test
  void rawAndQcow2AreConvertedIntoEachOther() throws IOException {
    byte[] flash = new byte[540_672];
    new Random(1).nextBytes(flash);
    Path raw = Files.write(directory.resolve("raw"), flash);
    Path converted = Files.createFile(directory.resolve("converted"));
    stored("<nvram/>", raw).write(converted, FlashImage.QCOW2);
    Virsh.qemuImg("compare", "-f", "raw", "-F", "qcow2", raw.toString(), converted.toString());

    StoredVariables qcow2 = stored("<nvram format='qcow2'/>", converted);
    assertThat(qcow2.size()).isEqualTo(flash.length).isEqualTo(FlashImage.size(converted));
    qcow2.write(converted, FlashImage.RAW);
    assertThat(converted).hasBinaryContent(flash);
  }

  @Test
  void qcow2ThatRefersToAHostFileIsUnusable() throws IOException {
    Path other = Files.write(directory.resolve("other"), new byte[4096]);
    Path file = directory.resolve("qcow2");
    Virsh.qemuImg("create", "-f", "qcow2", "-F", "raw", "-b", other.toString(), file.toString());
    assertThat(stored("<nvram format='qcow2'/>", file).canConvertTo(FlashImage.QCOW2)).isFalse();
  }

  @Test
  void cannotConvertAVarstoreToFlash() throws IOException {
    StoredVariables json = stored("<varstore/>", Files.writeString(directory.resolve("a"), "{}"));
    assertThat(json.canConvertTo(FlashImage.JSON)).isTrue();
    assertThat(json.canConvertTo(FlashImage.RAW)).isFalse();
  }
}
