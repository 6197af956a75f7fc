package io.intarsia.maintain.edit;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds the machine IDs that an edit has created, which all clones would share. It compares the
 * stored versions, so it also covers edits without a mount.
 */
public record NewIdentity(Library library) {
  private static final int ID_DIGITS = 32;

  /** Never fails, because the version has already been stored. */
  public List<String> warnings(CheckInResult result) {
    ImageReference version = new ImageReference(result.image(), result.version());
    Map<String, String> files = hashes(version.toString());
    if (!files.isEmpty()) {
      parent(version).forEach(parent -> files.values().removeAll(hashes(parent).values()));
    }
    return files.isEmpty()
        ? List.of()
        : List.of(
            "the edit has created a machine ID, which all clones of %s will share: %s; undo that in another edit, for example with virt-sysprep"
                .formatted(version, String.join(", ", files.keySet())));
  }

  private List<String> parent(ImageReference version) {
    try {
      return library.ancestors(version).stream().limit(1).map(String::valueOf).toList();
    } catch (IOException e) {
      DebugLog.ignored("cannot find the parent of an edited version", e);
      return List.of();
    }
  }

  /** The hashes of the files that have an ID, by path. */
  private Map<String, String> hashes(String version) {
    Map<String, String> hashes = new TreeMap<>();
    for (String location : List.of("/etc/machine-id", "/var/lib/dbus/machine-id")) {
      try {
        library.ls(
            PathReference.parse(version + ":" + location),
            false,
            file -> {
              String path = new String(file.path(), StandardCharsets.UTF_8);
              if (file.size() >= ID_DIGITS) {
                hashes.put(path, Objects.requireNonNullElse(file.sha256(), ""));
              }
            });
      } catch (IOException e) {
        DebugLog.ignored(
            "cannot list the files that identify a machine", e); // most often, there are none
      }
    }
    return hashes;
  }
}
