package io.intarsia.maintain.system;

import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes the SSH host keys that have appeared in an opened system, because all clones would share
 * them. Each VM then generates its own.
 */
public final class HostKeys {
  private static final String DIRECTORY = "/etc/ssh";
  private static final int MAX_KEY_BYTES = 64 << 10;

  private final ImageFiles files;

  /** The contents of the keys that the system had when it was opened. */
  private final Set<String> original;

  /** Whether sshd already got its keys in some other way, as from cloud-init. */
  private final boolean hadSshdWithoutKeys;

  /** To be created before the system is changed. */
  public HostKeys(ImageFiles files) throws IOException {
    this.files = files;
    this.original = Set.copyOf(keys().values());
    this.hadSshdWithoutKeys = original.isEmpty() && new KeyGenerator(files).hasSshd();
  }

  /** After a user's changes. */
  public void removeNew(Consumer<String> notes) throws IOException {
    Collection<String> removed = remove();
    if (!removed.isEmpty()) {
      notes.accept(
          "removed the new SSH host keys, which all clones would share: %s; to keep them, use --keep-host-keys"
              .formatted(String.join(", ", removed)));
      generateAtBoot(notes);
    }
  }

  /** After a package upgrade, which must not change how the system gets its keys. */
  public void restore(Consumer<String> warnings) throws IOException {
    if (!remove().isEmpty() && !hadSshdWithoutKeys) {
      generateAtBoot(warnings);
    }
  }

  private void generateAtBoot(Consumer<String> warnings) throws IOException {
    KeyGenerator generator = new KeyGenerator(files);
    if (generator.hasSshd() && keys().isEmpty() && !generator.ensure()) {
      warnings.accept(
          "the image has no systemd to generate SSH host keys, so sshd will start only if a boot script runs 'ssh-keygen -A'");
    }
  }

  /** Returns the paths of the removed private keys. */
  private Collection<String> remove() throws IOException {
    Map<String, String> keys = keys();
    keys.values().removeAll(original);
    for (String path : keys.keySet()) {
      overwrite(path);
      for (String suffix : List.of("", ".pub", "-cert.pub")) {
        files.delete(path + suffix);
      }
    }
    return keys.keySet();
  }

  /**
   * Btrfs writes elsewhere, but discards freed blocks at once. Other file systems discard them
   * later, or never.
   */
  private void overwrite(String path) throws IOException {
    FileStatus status = files.status(path);
    if (status != null && status.links() == 1) {
      byte[] zeros = new byte[(int) Math.min(status.size(), MAX_KEY_BYTES)];
      try (ImageFile file = files.open(path, ImageFile.WRITE, 0)) {
        file.write(0, zeros, 0, zeros.length);
        file.call(Call.FSYNC);
      }
    }
  }

  /** The contents of the private keys, by path. */
  private Map<String, String> keys() throws IOException {
    Map<String, String> keys = new LinkedHashMap<>();
    for (ImageFiles.Entry entry : files.list(DIRECTORY)) {
      String path = DIRECTORY + "/" + entry.name();
      String key =
          entry.name().matches("ssh_host_\\w+_key") ? files.read(path, MAX_KEY_BYTES) : null;
      if (key != null && !key.isEmpty()) {
        keys.put(path, key);
      }
    }
    return keys;
  }
}
