package io.intarsia.packages.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoProgramTest {
  @ParameterizedTest
  @CsvSource({
    "(devel), -s -X main.version=1.2.3 -X main.goVersion=1.22.0, v1.2.3",
    "(devel), -X 'example.com/tool/build.GitVersion=v1.2.3-rc.1', v1.2.3-rc.1",
    "(devel), -X example.com/toolkit.Version=1.2.3, ''",
    "(devel), -X main.version=1.2.3 -X example.com/tool/api.Version=2.0.0, ''",
    "v2.0.0, -X main.version=1.2.3, v2.0.0",
    "v2.0.0-20251210145848-0123456789ab+dirty, -X main.version=2.6.0, v2.6.0",
    "v1.2.4-0.20251210145848-0123456789ab, -X main.version=1.2.3, v1.2.4-0.20251210145848-0123456789ab",
  })
  void takesMissingVersionFromLinkerFlags(String recorded, String flags, String version) {
    String info =
        "mod\texample.com/tool\t%s\t\nbuild\t-ldflags=\"%s\"\n".formatted(recorded, flags);
    String sentinel = "?".repeat(16);
    assertThat(GoProgram.modules(sentinel + info + sentinel))
        .containsExactly(InstalledPackage.of("go", "example.com/tool", version));
  }

  @ParameterizedTest
  @CsvSource({
    "go1.22.1 X:boringcrypto, 1.22.1",
    "devel go1.20-abcdef, ''",
    "go1.25-devel_abcdef, ''"
  })
  void developmentToolchainHasNoVersion(String recorded, String version) {
    assertThat(GoProgram.toolchainVersion(recorded)).isEqualTo(version);
  }
}
