package io.intarsia.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.qemu.Shares;
import io.intarsia.cli.doctor.Finding.Status;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QemuChecksTest {
  @Test
  void namesThePartThatTheVmLacks() throws IOException {
    Finding finding = QemuChecks.backend(() -> HostPackage.KMOD.require("no-such-program"));
    assertThat(finding.status()).isEqualTo(Status.WARNING);
    assertThat(finding.summary()).contains("patch cannot open images in a VM");
    assertThat(finding.advice()).matches("no-such-program is not installed; install .*kmod");
  }

  @ParameterizedTest
  @CsvSource({
    "true,  ,          OK,      works with virtiofs or 9p",
    "false, ,          OK,      works with virtiofs",
    "true,  no daemon, WARNING, works only for guests with 9p.*no daemon",
    "false, no daemon, WARNING, does not work.*no daemon",
  })
  void reportsWhetherMountWorks(
      boolean has9p, @Nullable String problem, Status status, String text) {
    Finding finding = QemuChecks.shares(new Shares.Support(has9p, problem));
    assertThat(finding.status()).isEqualTo(status);
    assertThat(finding.summary()).matches("run --mount " + text);
  }
}
