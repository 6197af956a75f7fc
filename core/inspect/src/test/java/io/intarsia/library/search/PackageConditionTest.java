package io.intarsia.library.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackageConditionTest {
  @ParameterizedTest
  @CsvSource({
    "kafka-clients<3.1, org.apache.kafka:kafka-clients, true",
    "kafka-clients<3, org.apache.kafka:kafka-clients, false",
    "java:kafka-*, org.apache.kafka:kafka-clients, true",
    "kafka, org.apache.kafka:kafka-clients, false",
    "com.example:kafka-clients, org.apache.kafka:kafka-clients, false",
    "org.apache.kafka:kafka-clients, kafka-clients, true",
    "*:kafka-clients, kafka-clients, true",
    "org.apache.kafka:*, kafka-clients, true",
    "org.apache.logging.log4j:*, kafka-clients, false",
    "com.example:kafka-clients, kafka-clients, false",
    "kafka-clients, org.apache.kafka.kafka-clients, true",
  })
  void matchesMavenArtifactsWithoutGroup(String condition, String name, boolean matches)
      throws IOException {
    InstalledPackage library = InstalledPackage.of("java", name, "3.0.0");
    if (!name.contains(":")) {
      library =
          library.withArchive(
              new ArchiveDetails("", List.of(name), List.of("org.apache.kafka.common"), true));
    }
    assertThat(PackageCondition.parse(condition).matches(library)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "ssh<9.8, dpkg, ssh, 1:9.2p1-2, true",
    "ssh < 9.8, rpm, ssh, 1:9.2p1-2.el9, true",
    "ssh<0:9.8, dpkg, ssh, 1:9.2p1-2, false",
    "ssh<9.2p1-3, dpkg, ssh, 1:9.2p1-2, true",
    "ssh=9.2p1-2, dpkg, ssh, 1:9.2p1-2+deb12u3, false",
    "xz=5.6.1, dpkg, xz, 5.6.1-1, true",
    "xz<=5.6.1, apk, xz, 5.6.1-r2, true",
    "xz>5.6.1, pacman, xz, 5.6.1-1, false",
    "a<2.0.0, node, a, 2.0.0-rc.1, true",
    "torch<=2.6.0, python, torch, 2.6.0+cpu, true",
    "torch=2.6.0+cu124, python, torch, 2.6.0+cpu, false",
    "pyyaml<6, python, PyYAML, 5.3, true",
    "zope_interface, python, zope.interface, 5, true",
    "jsonstream, node, JSONStream, 1.0.0, false",
    "@types/node, node, @types/node, 1.0.0, true",
  })
  void matchesUpstreamNamesAndVersions(
      String condition, String manager, String name, String version, boolean matches)
      throws IOException {
    assertThat(
            PackageCondition.parse(condition).matches(InstalledPackage.of(manager, name, version)))
        .isEqualTo(matches);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a@1.2.5", "a~=1.2", "a==1.2.*", "a<=1.2.x", "npm:a", "pkg:npm/a"})
  void refusesTheNotationsOfOtherTools(String condition) {
    assertThatThrownBy(() -> PackageCondition.parse(condition))
        .hasMessageStartingWith("invalid package condition");
  }
}
