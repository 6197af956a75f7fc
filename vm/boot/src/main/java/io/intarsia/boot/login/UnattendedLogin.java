package io.intarsia.boot.login;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The login of {@link Run}, for scripts in a throwaway VM without network access. */
public final class UnattendedLogin {
  private final GuestFiles files;
  private final RunRequest request;
  private final RunPlan plan;
  private final ScratchDirectory scratch;
  private @Nullable Session session;

  /**
   * Plans the boot.
   *
   * @param needed if false, there is no login to a VM backup, to a guest without systemd, or from a
   *     host without ssh
   */
  public UnattendedLogin(
      GuestFiles files,
      Machine machine,
      VmOptions options,
      boolean needed,
      ScratchDirectory scratch)
      throws IOException {
    this.files = files;
    this.scratch = scratch;
    this.request = RunRequest.isolated(machine.image(), options);
    boolean isBackup = machine.backup() != null;
    RunPlan withLogin = RunPlan.of(machine, files, request);
    String obstacle = withLogin.obstacle();
    if (obstacle == null) {
      obstacle = needed || (!isBackup && files.hasSystemd()) ? missingClient(needed) : "not needed";
    }
    // A backup is already set up, and must not be initialized as a new instance.
    boolean seed = !isBackup && files.hasCloudInit();
    this.plan =
        obstacle == null
            ? withLogin
            : new RunPlan(new Launch(machine, options, false, List.of(), seed, false), obstacle);
  }

  private static @Nullable String missingClient(boolean needed) throws IOException {
    try {
      HostPackage.SSH.require("ssh");
      HostPackage.SSH.require("ssh-keygen");
      return null;
    } catch (LibraryException e) {
      if (needed) {
        throw e;
      }
      return String.valueOf(e.getMessage());
    }
  }

  /** Writes the keys and the seed, and returns what to start. */
  public Launch prepare(Clones clones, Consumer<String> notes) throws IOException {
    Launch launch = plan.launch();
    if (plan.obstacle() == null) {
      String instanceId = String.valueOf(scratch.path().getFileName());
      GuestAccess.prepare(launch, files, request, instanceId, scratch);
      DebianSelinux.prepare(launch, files, clones, notes);
    } else if (launch.seed()) {
      scratch.writeSeed(null, "#cloud-config\nssh_genkeytypes: [ecdsa, ed25519]\n", Map.of());
    }
    return launch;
  }

  /** Returns null once a login has worked, or else the reason why none does. */
  public @Nullable String await(Qemu qemu, Deadline deadline) throws IOException {
    if (plan.obstacle() != null) {
      return plan.obstacle();
    }
    if (session == null) {
      session = new Session(qemu, Ssh.of(qemu, scratch, request.timeout()), _ -> {});
    }
    return session.awaitLogin(deadline);
  }

  /** After a login, runs a script. Returns the first 64 KiB of its output; null if it failed. */
  public @Nullable String output(String script, Deadline deadline) throws IOException {
    Session open = Objects.requireNonNull(session);
    int status = open.run("exec >&2\n" + script, deadline);
    return status == 0 ? open.ssh().errors() : null;
  }
}
