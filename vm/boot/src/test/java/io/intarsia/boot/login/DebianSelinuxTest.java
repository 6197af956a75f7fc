package io.intarsia.boot.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a clone over NBD, as the guest would. */
class DebianSelinuxTest {
  private static final String UNIT = "usr/lib/systemd/system/systemd-tmpfiles-setup.service";
  private static final String BODY = "[Unit]\nDescription=Create System Files\n";
  private static final String ORIGINAL = "# A line of the licence.\n".repeat(13) + "\n" + BODY;

  @TempDir Path directory;
  private final List<String> notes = new ArrayList<>();

  private interface Guest {
    void use(String uri, ByteSource clone) throws IOException;
  }

  @Test
  void onlyTheGuestSeesThePatchUntilItOverwritesTheUnit() throws IOException {
    serve(
        "enforcing",
        ORIGINAL,
        (uri, clone) -> {
          assertThat(unit(download(uri)))
              .contains("\nWants=cloud-init.target\n", " %d/tmpfiles.extra\n")
              .endsWith("\n" + BODY)
              .hasSameSizeAs(ORIGINAL);
          Path stored = Files.write(directory.resolve("stored"), clone.read(0, (int) clone.size()));
          assertThat(unit(stored)).isEqualTo(ORIGINAL);

          long offset = 1024 * Long.parseLong(debugfs(stored, "bmap " + UNIT + " 0"));
          HostProgram.run(
              List.of("qemu-io", "-f", "raw", "-c", "write -P 0x78 " + offset + " 1k", uri));
          assertThat(unit(download(uri))).isEqualTo("x".repeat(ORIGINAL.length()));
        });
    assertThat(notes).isEmpty();
  }

  @Test
  void doesNotPatchAPermissiveGuest() throws IOException {
    serve("permissive", ORIGINAL, (uri, _) -> assertThat(unit(download(uri))).isEqualTo(ORIGINAL));
    assertThat(notes).isEmpty();
  }

  @Test
  void doesNotOverwriteDirectivesInAModifiedUnit() throws IOException {
    String modified = "[Service]\nNice=1\n" + ORIGINAL;
    serve("enforcing", modified, (uri, _) -> assertThat(unit(download(uri))).isEqualTo(modified));
    assertThat(notes).singleElement().asString().contains(UNIT, "has been modified");
  }

  private void serve(String mode, String unit, Guest guest) throws IOException {
    write("etc/os-release", "ID=debian\n");
    write("etc/selinux/config", "SELINUX=" + mode + "\nSELINUXTYPE=default\n");
    write(UNIT, unit);
    Path disk = directory.resolve("disk");
    HostProgram.run(
        List.of("mkfs.ext4", "-b1024", "-d", directory + "/tree", disk.toString(), "4M"));
    try (LocalServices library =
        LocalServices.of(Libraries.create(directory.resolve("store"), 4096))) {
      library.checkIn(CheckInRequest.of(disk, "debian"), Progress.none());
      Machine machine = Machines.of(library, ImageReference.parse("debian"), null);
      try (ScratchDirectory scratch = ScratchDirectory.create();
          Clones clones = Clones.serve(library, machine, "run", scratch);
          ByteSource clone = clones.openDisk(0)) {
        Launch launch = new Launch(machine, VmOptions.DEFAULT, false, List.of(), true, true);
        DebianSelinux.prepare(launch, new GuestFiles(library, machine.image()), clones, notes::add);
        guest.use("nbd+unix:///0?socket=" + scratch.resolve("disks.sock"), clone);
      }
    }
  }

  private void write(String path, String text) throws IOException {
    Path file = directory.resolve("tree").resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private Path download(String uri) throws IOException {
    Path copy = directory.resolve("copy");
    HostProgram.run(List.of("qemu-img", "convert", "-f", "raw", uri, copy.toString()));
    return copy;
  }

  private String unit(Path disk) throws IOException {
    Path copy = directory.resolve("unit");
    debugfs(disk, "dump " + UNIT + " " + copy);
    return Files.readString(copy);
  }

  private static String debugfs(Path disk, String request) throws IOException {
    return HostProgram.run(List.of("debugfs", "-R", request, disk.toString()));
  }
}
