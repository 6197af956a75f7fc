package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Definition;
import io.intarsia.backup.restore.definition.Host;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.LiveService;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Defines the VM of a backup again. It overwrites nothing, and a failure leaves nothing behind.
 *
 * @param environment of the process, which tells the directories of a user's own libvirt
 * @param people learn of what is no part of the result
 */
public record Restore(
    Library library, Virsh virsh, Map<String, String> environment, Consumer<String> people) {

  /** Twice the flash memory of QEMU's ARM machines, which have the largest. */
  private static final int MAX_VARIABLES_BYTES = 128 << 20;

  private static final String CONFINED =
      "AppArmor or SELinux must admit QEMU to the socket of the live images: docs/guides/restore.md has"
          + " the rule, and --copy DIR needs none";

  public Restored run(RestoreRequest request, Progress progress) throws IOException {
    VersionDetails details = library.show(request.version());
    ImageReference version =
        new ImageReference(details.summary().image(), details.summary().version());
    StoredMachine machine = StoredMachine.of(library, details);
    if (machine == null) {
      throw new LibraryException(
          version
              + " is no backup of a VM, so it has no definition: 'intarsia checkout' or 'intarsia"
              + " clone' give you its disks");
    }
    Hypervisor hypervisor = new Hypervisor(virsh, environment);
    Host host = hypervisor.host();
    Xml stored = Xml.parse(machine.definition());
    Identity identity = Identity.of(stored, host, request.name());
    boolean hasVariables = machine.variables() != null || hasVariables(stored);
    try (LiveService live = LiveService.of(library);
        Undo undo = new Undo(people)) {
      NewDisks disks = new NewDisks(library, live, hypervisor, request.disks());
      Places places = disks.places(identity.name(), machine);
      Definition.Storage storage =
          new Definition.Storage(places.disks(), hasVariables ? places.variables() : null);
      Definition definition =
          Definition.of(machine.definition(), identity, storage, host, request.trusted());
      if (hasVariables) {
        writeVariables(machine, places.variables(), undo);
      }
      Restored.Server server = disks.make(version, places, undo, progress);
      define(identity, definition, hypervisor.host(), undo);
      boolean isConfined = server != null && hypervisor.confinesQemu();
      if (request.start()) {
        start(identity, isConfined, undo);
      } else if (isConfined) {
        people.accept(CONFINED);
      }
      undo.keepAll();
      return new Restored(
          version, identity, definition, places.disks(), server, hypervisor.directories().images());
    }
  }

  /** libvirt before 9.2 leaves the file out of a definition where it chooses the firmware. */
  private static boolean hasVariables(Xml domain) {
    return domain.first("os/nvram") != null
        || (domain.get("os", "firmware").equals("efi")
            && !domain.get("os/loader", "stateless").equals("yes")
            && !domain.get("os/loader", "type").equals("rom"));
  }

  private void writeVariables(StoredMachine machine, Path file, Undo undo) throws IOException {
    try (InputStream in = machine.openVariables()) {
      if (in == null) {
        people.accept("the backup has no variables of the firmware: it starts with its defaults");
        undo.add(file.toString(), () -> Files.deleteIfExists(file)); // libvirt makes it
        return;
      }
      try (FileOutputStream out = new FileOutputStream(undo.createFile(file).toFile())) {
        byte[] part = new byte[1 << 20];
        for (int written = 0; written <= MAX_VARIABLES_BYTES; written += part.length) {
          int count = in.readNBytes(part, 0, part.length);
          out.write(part, 0, count);
          if (count < part.length) {
            out.getFD().sync();
            return;
          }
        }
        throw new LibraryException("the variables of the firmware have more than 128 MiB");
      }
    }
  }

  /** libvirt replaces a VM with the same name and UUID, and copies may have taken hours. */
  private void define(Identity identity, Definition definition, Host host, Undo undo)
      throws IOException {
    if (host.names().contains(identity.name()) || host.uuids().contains(identity.uuid())) {
      throw new LibraryException(
          "a VM '"
              + identity.name()
              + "' was defined meanwhile: restore again to get a second one");
    }
    undo.add("the VM " + identity.uuid(), () -> undefine(identity.uuid()));
    virsh.send(definition.text(), "define", Virsh.DOCUMENT);
  }

  private void undefine(String uuid) throws IOException {
    if (!isListed(uuid, "--all")) {
      return;
    }
    try {
      virsh.run("undefine", uuid, "--keep-nvram", "--keep-tpm"); // the original may have left one
    } catch (LibvirtException e) {
      virsh.run("undefine", uuid, "--keep-nvram"); // libvirt before 8.9
    }
  }

  private void start(Identity identity, boolean isConfined, Undo undo) throws IOException {
    undo.add(
        "the running VM " + identity.uuid(),
        () -> {
          if (isListed(identity.uuid(), "--persistent")) {
            virsh.run("destroy", identity.uuid());
          }
        });
    try {
      virsh.run("start", identity.uuid());
    } catch (LibvirtException e) {
      boolean isDenied = isConfined && String.valueOf(e.getMessage()).contains("Permission denied");
      throw new LibraryException(
          "the VM does not start, so nothing was restored: "
              + e.getMessage()
              + "; "
              + (isDenied ? CONFINED : "with --no-start it stays, and 'virsh edit' can change it"),
          e);
    }
  }

  /** Without {@code --all} only VMs that run are listed. */
  private boolean isListed(String uuid, String which) throws IOException {
    return virsh.run("list", "--uuid", which).contains(uuid);
  }
}
