package io.intarsia.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelPackagesTest {
  @ParameterizedTest
  @CsvSource({
    "linux-image-6.1.0-1-amd64, 6.1.4-1, 6.1.0-1-amd64, 6.1.0-10-amd64, true",
    "linux-image-6.1.0-10-amd64, 6.1.38-1, 6.1.0-1-amd64, 6.1.0-10-amd64, false",
    "linux-image-amd64, 6.1.4-1, 6.1.0-1-amd64, 6.1.0-10-amd64, false",
    "linux-headers-6.1.0-1-common, 6.1.4-1, 6.1.0-1-amd64, 6.1.0-10-amd64, true",
    "linux-headers-6.1.0-1-common, 6.1.4-1, 6.1.0-1-amd64, 6.1.0-1-cloud-amd64, false",
    "linux-modules-extra-5.4.0-9-generic, 5.4.0-9.1, 5.4.0-9-generic, 5.4.0-90-generic, true",
    "kernel-core, 5.14.0-70.el9, 5.14.0-70.el9.x86_64, 5.14.0-162.el9.x86_64, true",
    "kernel-core, 5.14.0-162.el9, 5.14.0-70.el9.x86_64, 5.14.0-162.el9.x86_64, false",
    "kernel-tools, 5.14.0-70.el9, 5.14.0-70.el9.x86_64, 5.14.0-162.el9.x86_64, false",
    "kernel-default, 5.3.18-59.5.2, 5.3.18-59.5-default, 5.3.18-59.54-default, true",
  })
  void marksOnlyThePackagesOfOtherKernels(
      String name, String version, String other, String boots, boolean isMarked) {
    String manager = name.startsWith("linux") ? "dpkg" : "rpm";
    InstalledPackage each =
        new InstalledPackage(
            manager, name, version, "x86_64", null, null, null, null, "", null, null, null);
    OperatingSystem system =
        new OperatingSystem("linux", "Linux", null, null, List.of(other, boots), null, null);
    InstalledSoftware unsure =
        new InstalledSoftware(system, List.of(each), List.of(), List.of(), List.of());
    assertThat(unsure.isNonDefaultKernel(each)).isFalse();
    assertThat(unsure.withDefaultKernels(List.of(boots)).isNonDefaultKernel(each))
        .isEqualTo(isMarked);
  }
}
