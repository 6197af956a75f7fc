package io.intarsia.bytes.sha256;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.intarsia.bytes.security.MessageDigests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;

/** Compares each kernel that this processor can run with the JDK. */
@Tag("slow")
@EnabledOnOs(architectures = "amd64")
class NativeKernelsTest {
  private static List<Kernel> kernels;

  private final Random random = new Random(Long.getLong("intarsia.seed", 1));

  /** Also lints the C code, with GCC's warnings and its static analyzer. */
  @BeforeAll
  static void compile() throws Exception {
    // The tests' temporary directory may forbid execution.
    Path library =
        Files.createTempFile(Files.createDirectories(Path.of("target")), "sha256", ".so");
    ProcessBuilder command =
        new ProcessBuilder(
            "sh",
            "../../core/bytes/src/main/c/compile.sh",
            library.toString(),
            "-Werror",
            "-fanalyzer");
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("CC", "gcc");
    Process compiler = command.redirectErrorStream(true).start();
    String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
    assertThat(compiler.waitFor()).as(output).isZero();
    kernels = NativeKernels.load(library);
    Files.delete(library);
  }

  @Test
  void detectsTheFeaturesThatLinuxReports() throws IOException {
    List<String> flags = List.of(Files.readString(Path.of("/proc/cpuinfo")).split("\\s+"));
    List<String> names = kernels.stream().map(Kernel::name).toList();
    assertThat(names.contains("AVX2")).isEqualTo(flags.contains("avx2"));
    assertThat(names.contains("AVX-512")).isEqualTo(flags.contains("avx512bw"));
    assertThat(NativeKernels.hasShaInstructions()).isEqualTo(flags.contains("sha_ni"));
  }

  @Test
  void hashesEveryLengthInAnyNumberOfLanes() {
    for (int length = 0; length <= 5 * 64; length++) {
      for (int count = 0; count <= 17; count++) {
        int[] lengths = new int[count];
        Arrays.fill(lengths, length);
        compare(lengths);
      }
    }
  }

  @Test
  void hashesMixedLengths() {
    for (int round = 0; round < 200; round++) {
      compare(
          IntStream.range(0, random.nextInt(70))
              .map(_ -> random.nextInt(1 << random.nextInt(18)))
              .toArray());
    }
  }

  private void compare(int[] lengths) {
    assumeFalse(kernels.isEmpty(), "the processor lacks AVX2");
    byte[] data = new byte[IntStream.of(lengths).max().orElse(0) + 100];
    random.nextBytes(data);
    MessageDigest jdk = MessageDigests.sha256();
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    Sha256Batch batch = new Sha256Batch(data);
    for (int length : lengths) {
      int offset = random.nextInt(data.length - length + 1);
      batch.add(offset, length);
      jdk.update(data, offset, length);
      expected.writeBytes(jdk.digest());
    }
    for (Kernel kernel : kernels) {
      assertThat(batch.digests(kernel.forAllRanges()))
          .as("%s: %s", kernel.name(), Arrays.toString(lengths))
          .isEqualTo(expected.toByteArray());
    }
  }
}
