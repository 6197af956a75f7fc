package io.intarsia.boot.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveSeal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedOptionsTest {
  @Test
  void keepsTheAllowedAddresses(@TempDir Path live) throws IOException {
    RunRequest request =
        new RunRequest(
            new ImageReference("web", 1),
            null,
            VmOptions.DEFAULT,
            null,
            false,
            null,
            List.of(AllowedAddress.parse("localhost:5432"), AllowedAddress.parse("[::1]:80")),
            List.of(),
            List.of(),
            null,
            null,
            null,
            List.of(),
            true,
            RunRequest.DEFAULT_TIMEOUT,
            true);
    SavedOptions.of(request, true, "instance").file().write(live, LiveSeal.NONE);

    SavedOptions saved =
        Objects.requireNonNull(SavedOptions.read(new UserFiles(live, live, LiveSeal.NONE)));

    assertThat(saved.asArguments())
        .containsExactly("--allow-address localhost:5432", "--allow-address '[::1]:80'");
  }
}
