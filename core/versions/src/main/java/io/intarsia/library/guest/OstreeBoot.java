package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.bootmenu.LoaderEntry;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the OSTree deployments that a version's boot menus start by default. A staged deployment
 * has no boot entry until the guest shuts down.
 *
 * @param fs the file system with the deployments
 * @param sysroot the directory that contains {@code ostree}, without a final slash
 * @param others the version's other file systems, one of which may be {@code /boot}
 */
record OstreeBoot(
    ChunkReader reader, FileSystemManifest fs, String sysroot, List<FileSystemManifest> others) {

  /** The paths of the deployments, most likely first. More than one means that it is undecided. */
  List<String> defaults() throws IOException {
    Set<String> found = new LinkedHashSet<>();
    for (FileSystemManifest other : others) {
      add(found, other, "");
    }
    if (found.isEmpty()) { // otherwise the guest mounts that partition over this directory
      add(found, fs, sysroot + "/boot");
    }
    return List.copyOf(found);
  }

  /** Marks a deployment as uncertain if a script of GRUB may start another one. */
  static Root checked(ChunkReader reader, Root root, List<BootLoaders.Found> menus)
      throws IOException {
    SystemRoot system = root.system();
    if (system == null || system.whyUncertain() != null || system.inactive().size() < 2) {
      return root;
    }
    OstreeBoot boot =
        new OstreeBoot(reader, root.named().fileSystem(), SubvolumeSystems.of(root), List.of());
    Set<String> found = new LinkedHashSet<>();
    for (BootLoaders.Found each : menus) {
      if (each.isGrub()) {
        for (BootEntry entry : each.menu().defaults()) {
          boot.add(found, entry);
        }
        found.addAll(each.menu().unknown() == null ? List.of() : system.inactive());
      }
    }
    return found.stream()
        .filter(system.inactive()::contains)
        .findFirst()
        .map(other -> new Root(root.named(), system.uncertain(maySelect(other))))
        .orElse(root);
  }

  static String maySelect(String deployment) {
    return "the boot loader's settings may select the OSTree deployment " + deployment;
  }

  /** Adds the first entry, and any that the settings of GRUB or systemd-boot name. */
  private void add(Set<String> found, FileSystemManifest boot, String directory)
      throws IOException {
    BootDevice device = new StoredBootDevice(reader, boot, null, 0);
    try {
      List<LoaderEntry> entries = LoaderEntry.readAll(device, directory + "/loader/entries");
      List<String> names = new ArrayList<>();
      for (String file : List.of("/loader/loader.conf", "/grub2/grubenv", "/grub/grubenv")) {
        names.addAll(
            LoaderEntry.settings(device.text(directory + file), "(?:default[ \\t]|saved_entry=)"));
      }
      boolean isFirst = true;
      for (int i = 0; i < entries.size(); i++) {
        LoaderEntry entry = entries.get(i);
        if (isFirst
            || names.contains(Integer.toString(i))
            || names.stream().anyMatch(entry::isCalled)) {
          add(found, entry.boots());
        }
        isFirst &= entry.boots().argument("ostree").isEmpty();
      }
    } catch (LibraryException e) {
      // An unreadable menu decides nothing, and the caller warns of that.
    }
  }

  private void add(Set<String> found, BootEntry entry) throws IOException {
    String link = entry.argument("ostree");
    byte[] path = (sysroot + "/" + link).getBytes(StandardCharsets.UTF_8);
    try {
      TreePath deployment =
          link.isEmpty() ? null : PathWalk.findIn(reader::readObject, fs, path, true);
      if (deployment != null) {
        found.add(new String(deployment.path(), StandardCharsets.UTF_8));
      }
    } catch (LibraryException | DamagedException | MissingChunkException e) {
      // A broken link selects no deployment.
    }
  }
}
