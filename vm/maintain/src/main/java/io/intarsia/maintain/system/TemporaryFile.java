package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.ENOENT;
import static io.intarsia.maintain.agent.SystemCallException.EPERM;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.SystemCallException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A file that exists in the guest only while commands run inside it. */
final class TemporaryFile implements AutoCloseable {
  private static final String RESOLVER = "/etc/resolv.conf";
  private static final int MAX_BYTES = 1 << 16;

  /** The flags of {@code chattr +i} and {@code +a}. */
  private static final long LOCKS = 0x10 | 0x20;

  /**
   * The root device has another name here, so GRUB must refer to it by UUID, unless the guest has
   * chosen a label or the partition's UUID.
   */
  private static final String GRUB_SETTINGS =
      """
      case $GRUB_DEVICE:$GRUB_DISABLE_LINUX_PARTUUID:$GRUB_DEVICE_PARTUUID in
        *=*:*:* | *:false:?*) ;;
        *) GRUB_DISABLE_LINUX_UUID=false ;;
      esac
      """;

  private final ImageFiles files;
  private final String name;
  private final String text;

  /** Kept open, because a command could move it. */
  private final ImageFile directory;

  private final FileStatus.Time originalModified;
  private final FileStatus.Time modifiedAfterCreation;

  /** An existing file is moved aside, and this one takes over its locks. */
  private TemporaryFile(ImageFiles files, String parent, String name, String text)
      throws IOException {
    this.files = files;
    this.name = name;
    this.text = text;
    this.directory = files.open(parent);
    try {
      this.originalModified = directory.status().modified();
      long locks = 0;
      if (files.exists(path(parent))) {
        locks = setLocks(path(parent), 0);
        files.rename(path(parent), backup(parent));
      }
      files.write(path(parent), text, text.startsWith("#!") ? 0755 : 0644);
      setLocks(path(parent), locks);
      this.modifiedAfterCreation = directory.status().modified();
    } catch (IOException e) {
      directory.close();
      throw e;
    }
  }

  /** Creates the files that make packages install as they would in the running VM. */
  static void forPackages(ImageFiles files, String resolvConf, Consumer<TemporaryFile> created)
      throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    if (files.isDirectory("/var/lib/dpkg")) { // prevents services from starting
      texts.put("/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n");
    }
    // An initramfs with only the back end's drivers might not boot the VM.
    texts.put(
        "/usr/share/initramfs-tools/conf-hooks.d/zz-intarsia",
        "test \"$MODULES\" != dep || MODULES=most\n");
    texts.put("/etc/dracut.conf.d/zz-intarsia.conf", "hostonly=no\n");
    texts.put("/etc/default/grub.d/zz-intarsia.cfg", GRUB_SETTINGS);
    // rpm's unshare plugin would fail every scriptlet: the chroot may not create namespaces.
    texts.put("/etc/rpm/macros.zz-intarsia", "%__transaction_unshare %{nil}\n");
    texts.put(RESOLVER, RawText.encode(resolvConf));
    for (Map.Entry<String, String> each : texts.entrySet()) {
      String path = each.getKey();
      String parent = ImageFiles.parent(path);
      if (files.isDirectory(parent) && (path.equals(RESOLVER) || !files.exists(path))) {
        try {
          created.accept(
              new TemporaryFile(
                  files, parent, path.substring(parent.length() + 1), each.getValue()));
        } catch (SystemCallException e) {
          if (!e.is(EPERM)) {
            throw e;
          }
          DebugLog.ignored("cannot add a temporary file to an immutable directory", e);
        }
      }
    }
  }

  private String path(String parent) {
    return parent + "/" + name;
  }

  private String backup(String parent) {
    return parent + "/." + name + ".intarsia";
  }

  /** Returns the previous locks. Only a regular file can have any. */
  private long setLocks(String path, long locks) throws IOException {
    if (!files.isFile(path)) {
      return 0;
    }
    try (ImageFile file = files.open(path)) {
      long flags = file.flags();
      if ((flags & LOCKS) != locks) {
        file.call(Call.FLAGS, (flags & ~LOCKS) | locks);
      }
      return flags & LOCKS;
    }
  }

  /** Whether a changed file still names the name server that exists only during the edit. */
  private boolean isDerived(String found) {
    return found
        .lines()
        .anyMatch(line -> line.startsWith("nameserver") && text.startsWith(line + "\n"));
  }

  private void appendToOriginal(String parent, String found) throws IOException {
    String original = files.exists(backup(parent)) ? files.read(backup(parent), MAX_BYTES) : "";
    if (original == null || !found.startsWith(text)) {
      throw new LibraryException(
          "the command has changed the temporary "
              + RESOLVER
              + " instead of the image's; replace that file as a whole, or edit it without --chroot");
    }
    files.write(backup(parent), original + found.substring(text.length()), 0644);
  }

  /**
   * Removes the file unless the command replaced it, and restores the directory's modification time
   * if nothing else changed.
   */
  @Override
  public void close() throws IOException {
    try (directory) {
      if (directory.status().links() == 0) {
        return; // the command has deleted it
      }
      String parent = directory.call(Call.LOCATE).path();
      boolean isDirectoryUnchanged = directory.status().modified().equals(modifiedAfterCreation);
      String found = files.read(path(parent), MAX_BYTES);
      if (found == null || !(found.equals(text) || isDerived(found))) {
        files.delete(backup(parent));
        return;
      } else if (!found.equals(text)) {
        appendToOriginal(parent, found);
      }
      long locks = setLocks(path(parent), 0);
      files.delete(path(parent));
      if (files.attempt(new int[] {ENOENT}, Call.RENAME, backup(parent), path(parent), 0)) {
        setLocks(path(parent), locks);
      }
      if (isDirectoryUnchanged) {
        files.setModified(parent, originalModified);
      }
    }
  }
}
