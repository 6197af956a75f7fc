package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.MirrorDirectories;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The names of everything that a restore creates. They use only the ASCII letters and digits of the
 * VM's name and disk targets, so they are safe in paths, URLs and unit names.
 *
 * @param stem the common prefix
 * @param directory holds the copies, or the socket
 * @param variablesDirectory holds the UEFI variables
 */
record RestoreTargets(
    String stem, List<String> targets, boolean copies, Path directory, Path variablesDirectory) {

  /** A socket path is limited to 107 bytes. */
  private static final int MAX_STEM_LENGTH = 40;

  static RestoreTargets of(
      String vm, StoredMachine machine, boolean copies, Path directory, Path variablesDirectory)
      throws LibraryException {
    List<String> targets = machine.disks().stream().map(StoredMachine.Disk::target).toList();
    if (!targets.stream().allMatch(target -> target.matches("[a-z0-9]{1,20}"))
        || targets.stream().distinct().count() < targets.size()) {
      throw new LibraryException("the backup has invalid disk names: " + targets);
    }
    String plain = vm.replaceAll("\\W+", "-").replaceAll("^[_-]+|-$", "");
    String stem =
        plain.isEmpty() ? "vm" : plain.substring(0, Math.min(plain.length(), MAX_STEM_LENGTH));
    return new RestoreTargets(stem, targets, copies, directory, variablesDirectory);
  }

  /** These names, with a number added if any of them is taken. */
  RestoreTargets free(Predicate<String> isLiveImage, Predicate<String> isServer) {
    RestoreTargets places = this;
    for (int n = 2; places.isTaken(isLiveImage, isServer); n++) {
      places = new RestoreTargets(stem + "-" + n, targets, copies, directory, variablesDirectory);
    }
    return places;
  }

  private boolean isTaken(Predicate<String> isLiveImage, Predicate<String> isServer) {
    return exists(variables())
        || disks().values().stream()
            .anyMatch(disk ->
                switch (disk) {
                  case DiskSource.File file -> exists(file.path());
                  case DiskSource.Live live ->
                      isLiveImage.test(live.name()) || exists(socket()) || isServer.test(server());
                });
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** By target, in the order of the version. */
  Map<String, DiskSource> disks() {
    Map<String, DiskSource> disks = new LinkedHashMap<>();
    for (String target : targets) {
      String name = stem + "-" + target;
      disks.put(
          target,
          copies
              ? new DiskSource.File(directory.resolve(name + ".qcow2"))
              : new DiskSource.Live(name, socket()));
    }
    return disks;
  }

  /** A free path for another file of the VM: beside its copies, or else among libvirt's images. */
  Path newFile(String name, String extension, Directories directories) {
    Path parent = copies ? directory : directories.images();
    Path file = parent.resolve(stem + "-" + name + extension);
    for (int n = 2; exists(file); n++) {
      file = parent.resolve(stem + "-" + name + "-" + n + extension);
    }
    return file;
  }

  Path variables() {
    return variablesDirectory.resolve(stem + "_VARS.fd");
  }

  String server() {
    return MirrorDirectories.SERVER_PREFIX + stem;
  }

  Path socket() {
    return directory.resolve(server() + ".sock");
  }
}
