package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.VersionDetails;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The kernel, initramfs and device tree in a backup. They are large, so they are streamed. */
record StoredBootFiles(LibraryServices library, VersionDetails version, Xml definition) {
  static StoredBootFiles of(LibraryServices library, VersionDetails version, StoredMachine machine)
      throws IOException {
    return new StoredBootFiles(library, version, Xml.parse(machine.definition()));
  }

  /** Chooses new paths, by element. An edited definition keeps the other files that it names. */
  Map<String, Path> places(Xml domain, RestoreTargets targets, Directories directories) {
    Map<String, Path> places = new TreeMap<>();
    for (String name : names()) {
      if (domain.first("os/" + name) != null
          && domain.text("os/" + name).equals(definition.text("os/" + name))) {
        places.put(name, targets.newFile(name, "", directories));
      }
    }
    return places;
  }

  void write(Map<String, Path> places, Undo undo) throws IOException {
    for (Map.Entry<String, Path> each : places.entrySet()) {
      try (FileOutputStream out = new FileOutputStream(undo.createFile(each.getValue()).toFile())) {
        library.cat(reference(each.getKey()), out);
        out.getFD().sync();
      }
    }
  }

  /** The files that an existing VM boots from, and that are not those of the backup. */
  List<String> differingIn(Xml domain) throws IOException {
    List<String> differing = new ArrayList<>();
    for (String name : names()) {
      String file = domain.text("os/" + name);
      if (!file.isEmpty() && !isSame(name, Path.of(file))) {
        differing.add(name);
      }
    }
    return differing;
  }

  private boolean isSame(String name, Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      return false;
    }
    MessageDigest stored = MessageDigests.sha256();
    MessageDigest current = MessageDigests.sha256();
    library.cat(reference(name), new DigestOutputStream(OutputStream.nullOutputStream(), stored));
    Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), current));
    return MessageDigest.isEqual(stored.digest(), current.digest());
  }

  private List<String> names() {
    return GivenMachine.BOOT_FILES.stream()
        .filter(name ->
            version.attachments().stream().anyMatch(it -> Arrays.equals(it.path(), path(name))))
        .toList();
  }

  private PathReference reference(String name) {
    var exact = new ImageReference(version.summary().image(), version.summary().version());
    return new PathReference(exact, StoredFileSystems.ATTACHMENTS, path(name));
  }

  private static byte[] path(String name) {
    return ("/" + name).getBytes(StandardCharsets.UTF_8);
  }
}
