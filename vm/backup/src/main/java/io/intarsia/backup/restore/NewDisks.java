package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.bytes.ByteSource;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.BaseCopyFiles;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the disks of a restored VM: files, or live images and their server. */
record NewDisks(
    LibraryServices library, LiveService live, Hypervisor hypervisor, RestoreRequest.Disks kind) {

  RestoreTargets places(String vm, StoredMachine machine) throws IOException {
    if (kind instanceof RestoreRequest.Copies copies) {
      Path directory = copies.directory().toAbsolutePath();
      return RestoreTargets.of(vm, machine, true, directory, directory)
          .free(_ -> false, _ -> false);
    }
    Directories directories = hypervisor.directories();
    if (directories.isSystem() && Hypervisor.ownUser() != 0) {
      throw new LibraryException(
          "only root can serve live images to VMs of qemu:///system; use sudo or --copy DIR");
    }
    Set<String> taken = live.list().stream().map(LiveImage::name).collect(Collectors.toSet());
    return RestoreTargets.of(vm, machine, false, directories.sockets(), directories.variables())
        .free(taken::contains, service()::has);
  }

  /** Checks that files can be created in a directory, which need not exist yet. */
  static void requireWritable(Path directory) throws LibraryException {
    Path existing = directory.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      throw new LibraryException(
          "cannot create the disks: " + existing + " is not a writable directory");
    }
  }

  private DiskService service() {
    return hypervisor.directories().isSystem() ? SystemdUnits.orProcess() : new DetachedProcess();
  }

  /**
   * Returns the server of the live images; null for files.
   *
   * @param encryption that of the files that need one, by target
   * @param atEnd receives what starts the copying of a mirror's bases
   */
  Restored.@Nullable Server make(
      ImageReference version,
      RestoreTargets places,
      Map<String, Xml> encryption,
      EncryptedCopy encrypted,
      Undo undo,
      Undo atEnd,
      Progress progress)
      throws IOException {
    List<DiskSource> disks = List.copyOf(places.disks().values());
    List<String> exports = new ArrayList<>();
    for (int number = 0; number < disks.size(); number++) {
      Xml luks = encryption.get(places.targets().get(number));
      switch (disks.get(number)) {
        case DiskSource.File file when luks != null -> {
          try (ByteSource stored = library.openDisk(version, number)) {
            encrypted.write(stored, undo.createFile(file.path()), luks);
          }
        }
        case DiskSource.File file -> {
          // The checkout replaces the empty file, and keeps its mode.
          Path reserved = undo.createFile(file.path());
          CheckOutRequest request =
              CheckOutRequest.builder(version)
                  .file(reserved)
                  .format("qcow2")
                  .disk(number)
                  .verify(true)
                  .build();
          library
              .checkOut(request, OutputStream.nullOutputStream(), progress)
              .warnings()
              .forEach(progress::note);
        }
        case DiskSource.Live image -> {
          live.create(image.name(), version, number, null);
          undo.add("the live image " + image.name(), () -> live.discard(image.name()));
          if (library.isMirror()) {
            Closeable pause = BaseCopyFiles.request(library, image.name());
            atEnd.add("the pause of the copy of " + image.name(), pause::close);
          }
          exports.add(image.export());
        }
      }
    }
    if (!(kind instanceof RestoreRequest.Program program)) {
      return null;
    }
    int user = hypervisor.qemuUser();
    return service()
        .start(
            new DiskService.Task(program, places.server(), exports, places.socket(), user), undo);
  }
}
