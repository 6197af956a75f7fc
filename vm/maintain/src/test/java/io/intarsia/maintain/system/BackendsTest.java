package io.intarsia.maintain.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.boot.qemu.Kvm;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.backend.BackendKind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an image can make a kernel do. */
class BackendsTest {
  @ParameterizedTest
  @CsvSource({
    // option, KVM, root, trusted
    ", false, true, true, HOST, host's kernel",
    ", true, true, true, VM, in a VM",
    ", false, false, true, VM, slow: no KVM",
    ", false, true, false, VM, not trusted: uploaded",
    ", true, false, false, VM, in a VM",
    "VM, false, true, true, VM, slow: no KVM",
    "HOST, true, true, true, HOST, host's kernel"
  })
  void usesTheHostsKernelOnlyForRootsTrustedVersionsWithoutKvm(
      @Nullable BackendKind option,
      boolean hasKvm,
      boolean isRoot,
      boolean isTrusted,
      BackendKind expected,
      String told)
      throws LibraryException {
    Kvm.Obstacle obstacle = hasKvm ? null : new Kvm.Obstacle("no KVM", "");

    Backends.Choice choice =
        Backends.choose(option, "web@1", isTrusted ? null : "uploaded", obstacle, isRoot);

    assertThat(choice.kind()).isEqualTo(expected);
    assertThat(choice.description()).contains(told);
  }

  @Test
  void noOptionGivesAnUntrustedVersionToTheHostsKernel() {
    assertThatThrownBy(() -> Backends.choose(BackendKind.HOST, "web@1", "uploaded", null, true))
        .hasMessageContainingAll("web@1", "not trusted: uploaded");
  }

  @Test
  void rejectsMountOptionsInjectedThroughASubvolumeName() {
    assertThatThrownBy(() -> PartMount.options("btrfs", "/@,suid", false))
        .hasMessageContaining("comma");
  }
}
