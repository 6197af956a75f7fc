package io.intarsia.boot.login;

import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.qemu.Launch.Forward;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.library.reference.ImageReference;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run.
 *
 * @param live an existing live image to boot, which {@code image} backs; null for a new clone
 * @param command null for an interactive session
 * @param console whether to attach the serial console instead of logging in
 * @param outbound whether the guest may open connections; null for yes, unless it is a VM backup
 * @param allowed the loopback and link-local services that those connections may reach
 * @param publicKeys further lines for root's authorized keys
 * @param userData for cloud-init; null for none
 * @param instanceId for cloud-init; null to derive it from the live image and the user data
 * @param diskBytes the size of the boot disk; null to keep it
 * @param shares in the order in which they are mounted
 * @param detach whether to leave the VM running instead of starting a session
 * @param timeout how long to wait until the guest is ready, and again for the shutdown
 * @param keep whether the clone outlasts the run
 */
public record RunRequest(
    ImageReference image,
    @Nullable String live,
    VmOptions options,
    @Nullable GuestCommand command,
    boolean console,
    @Nullable Boolean outbound,
    List<AllowedAddress> allowed,
    List<Forward> forwards,
    List<String> publicKeys,
    byte @Nullable [] userData,
    @Nullable String instanceId,
    @Nullable Long diskBytes,
    List<Share> shares,
    boolean detach,
    Duration timeout,
    boolean keep) {

  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  /** For a throwaway clone without network access. */
  static RunRequest isolated(ImageReference image, VmOptions options) {
    return new RunRequest(
        image,
        null,
        options,
        null,
        false,
        false,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        List.of(),
        false,
        DEFAULT_TIMEOUT,
        false);
  }

  /** The same request with another timeout and disk size. */
  public RunRequest with(Duration newTimeout, @Nullable Long newDiskBytes) {
    return new RunRequest(
        image,
        live,
        options,
        command,
        console,
        outbound,
        allowed,
        forwards,
        publicKeys,
        userData,
        instanceId,
        newDiskBytes,
        shares,
        detach,
        newTimeout,
        keep);
  }
}
