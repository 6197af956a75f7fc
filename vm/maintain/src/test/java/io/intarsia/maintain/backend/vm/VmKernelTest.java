package io.intarsia.maintain.backend.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds a kernel as Debian, Ubuntu and Fedora install it. */
class VmKernelTest {
  @TempDir Path host = Path.of("");

  private void create(String... files) throws IOException {
    for (String file : List.of(files)) {
      Files.createDirectories(host.resolve(file).resolveSibling(""));
      Files.createFile(host.resolve(file));
    }
  }

  private VmKernel find() throws IOException {
    return VmKernel.find(host.resolve("modules"), host.resolve("boot"));
  }

  @Test
  void choosesTheNewestKernelThatHasItsModules() throws IOException {
    assertThatThrownBy(this::find).hasMessageContainingAll("no kernel", "install");

    create("boot/vmlinuz-6.1.0-9", "modules/6.1.0-9/modules.dep");
    create("boot/vmlinuz-6.1.0-10", "modules/6.1.0-10/modules.dep");
    create("boot/vmlinuz-6.2", "modules/6.3/modules.dep");
    assertThat(find().image()).isEqualTo(host.resolve("boot/vmlinuz-6.1.0-10"));

    create("modules/6.3/vmlinuz");
    assertThat(find().image()).isEqualTo(host.resolve("modules/6.3/vmlinuz"));
  }

  @ParameterizedTest
  @CsvSource({"xz, xz", "zstd, zst", "gz, gz"})
  void decompressesModules(String format, String extension) throws IOException {
    byte[] content = {0x7F, 'E', 'L', 'F'};
    Path module = host.resolve("xfs.ko." + extension);
    try (OutputStream out =
        new CompressorStreamFactory()
            .createCompressorOutputStream(format, Files.newOutputStream(module))) {
      out.write(content);
    }

    assertThat(VmKernel.read(module)).isEqualTo(content);
  }
}
