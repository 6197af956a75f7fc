package io.intarsia.boot.login;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.Launch.Forward;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to boot a version and log in to it.
 *
 * @param obstacle why no login can be set up; null if one can
 */
record RunPlan(Launch launch, @Nullable String obstacle) {
  static final int SSH_PORT = 22;

  static RunPlan of(LibraryServices library, RunRequest request) throws IOException {
    Machine machine = Machines.of(library, request.image(), request.options().firmware());
    return of(machine, new GuestFiles(library, machine.image()), request);
  }

  static RunPlan of(Machine machine, GuestFiles files, RunRequest request) throws IOException {
    boolean cloudInit = files.hasCloudInit();
    boolean credentials = files.acceptsCredentials();
    boolean readable = files.areReadable();
    if (request.userData() != null && readable && !cloudInit) {
      throw new LibraryException(
          "--user-data needs cloud-init, which is missing or disabled in " + machine.image());
    }
    String obstacle = null;
    if (!readable) {
      obstacle = "the image has no root file system that Intarsia can read";
    } else if (!files.hasSshServer()) {
      obstacle = "the image has no OpenSSH server";
    } else if (!cloudInit && !credentials) {
      obstacle = "the image has neither cloud-init nor systemd 252 or later";
    }
    // A seed makes cloud-init set up a new instance, so a backup gets one only as a last resort.
    boolean isBackup = machine.backup() != null;
    boolean seed = request.userData() != null || (cloudInit && !(isBackup && credentials));
    List<Forward> forwards = new ArrayList<>(request.forwards());
    if (obstacle == null && !request.console()) {
      forwards.add(new Forward(0, SSH_PORT));
    }
    Boolean outbound = request.outbound();
    return new RunPlan(
        new Launch(
            machine,
            request.options(),
            outbound == null ? !isBackup : outbound,
            forwards,
            seed,
            obstacle == null && credentials),
        obstacle);
  }
}
