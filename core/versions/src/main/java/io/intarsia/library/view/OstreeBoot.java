package io.intarsia.library.view;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FileSystemManifest;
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
      add(found, new BootMenu(reader, other, ""));
    }
    if (found.isEmpty()) { // otherwise the guest mounts that partition over this directory
      add(found, new BootMenu(reader, fs, sysroot + "/boot"));
    }
    return List.copyOf(found);
  }

  private void add(Set<String> found, BootMenu menu) throws IOException {
    try {
      List<BootMenu.Entry> entries = new ArrayList<>(menu.entries());
      BootMenu.Entry configured = entries.isEmpty() ? null : menu.configuredDefault(entries);
      entries.removeIf(entry -> entry.argument("ostree") == null);
      if (!entries.isEmpty()) {
        add(found, entries.getFirst());
      }
      if (configured != null) {
        add(found, configured);
      }
    } catch (LibraryException | DamagedException | MissingChunkException e) {
      // An unreadable menu decides nothing, and the caller warns of that.
    }
  }

  private void add(Set<String> found, BootMenu.Entry entry) throws IOException {
    String link = entry.argument("ostree");
    TreePath deployment =
        link == null
            ? null
            : TreePath.find(
                reader::readObject,
                fs,
                (sysroot + "/" + link).getBytes(StandardCharsets.UTF_8),
                true);
    if (deployment != null) {
      found.add(new String(deployment.path(), StandardCharsets.UTF_8));
    }
  }
}
