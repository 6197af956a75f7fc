package io.intarsia.bytes.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ArchitectureTest ensures that no function is looked up elsewhere. */
class LibCTest {
  @ParameterizedTest
  @ValueSource(strings = {"x86-64", "arm64"})
  void oldestSupportedGlibcExportsEveryFunction(String architecture) throws IOException {
    List<String> exported = exports("glibc-2.17-" + architecture + ".txt");
    assertThat(Arrays.stream(LibC.values()).map(LibC::symbol))
        .filteredOn(symbol -> !exported.contains(symbol))
        .as("functions that glibc 2.17 lacks; use an older one, or syscall")
        .isEmpty();
  }

  /** New releases hide some functions of old ones, such as {@code __xmknodat}, from lookups. */
  @Test
  void thisHostExportsEveryFunction() {
    assertThat(LibC.values()).allMatch(function -> function.address().address() != 0);
  }

  private static List<String> exports(String resource) throws IOException {
    try (InputStream in = Objects.requireNonNull(LibCTest.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .flatMap(line -> Arrays.stream(line.split(" ", -1)))
          .toList();
    }
  }
}
