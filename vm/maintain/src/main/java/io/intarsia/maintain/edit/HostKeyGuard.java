package io.intarsia.maintain.edit;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.checkin.assemble.ImagePreview;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.MountedSystem;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Refuses new SSH host keys on disks that are not mounted, where they cannot be removed. */
final class HostKeyGuard {
  private static final List<String> TYPES = List.of("dsa", "ecdsa", "ed25519", "rsa");
  private static final int MAX_KEY_BYTES = 64 << 10;

  private final List<ByteSource> disks;
  private final Map<String, String> before;

  /** To be created before the disks are changed. */
  HostKeyGuard(List<ByteSource> disks) throws IOException {
    this.disks = disks;
    this.before = keys();
  }

  void requireNoNewKeys() throws IOException {
    Map<String, String> keys = keys();
    keys.values().removeAll(before.values());
    if (!keys.isEmpty()) {
      throw new LibraryException(
          "the command has created SSH host keys, which all clones would share: "
              + String.join(", ", keys.keySet())
              + ". The image was not changed. Install the SSH server with --chroot instead, or use --keep-host-keys");
    }
  }

  /** The contents of the private keys, by path. */
  private Map<String, String> keys() throws IOException {
    Map<String, String> keys = new TreeMap<>();
    try {
      ImagePreview preview = new ImagePreview(disks);
      GuestFileSystems fileSystems = new GuestFileSystems(preview.reader(), preview.image());
      MountedSystem system = MountedSystem.of(preview.reader(), preview.image(), fileSystems, true);
      for (String type : TYPES) {
        String path = "/etc/ssh/ssh_host_" + type + "_key";
        TreePath key = system == null ? null : system.find(path);
        if (key != null && key.entry().size() > 0) {
          keys.put(path, ContentBytes.text(preview.reader(), key.entry(), MAX_KEY_BYTES));
        }
      }
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      DebugLog.ignored(
          "cannot read the guest's host keys", e); // the edit may be meant to repair it
    }
    return keys;
  }
}
