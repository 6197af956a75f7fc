package io.intarsia.maintain.mount;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file that exists in the guest only while commands run inside it. */
final class TemporaryFile implements AutoCloseable {
  private static final String RESOLVER = "resolv.conf";

  private final Path name;
  private final String text;

  /** The name to which the guest's original file is moved in the meantime. */
  private final Path backupName;

  /** Kept open, because a command could replace it with a link to a host directory. */
  private final @Nullable SecureDirectoryStream<Path> directory;

  private final @Nullable FileTime originalModified;
  private final @Nullable FileTime modifiedAfterCreation;

  /** An existing file is left in place, unless it is the resolver configuration. */
  @SuppressWarnings("StreamResourceLeak") // released by close()
  private TemporaryFile(Path root, String parentPath, String name, String text) throws IOException {
    this.name = Path.of(name);
    this.text = text;
    this.backupName = Path.of("." + name + ".intarsia");
    Path parent = GuestPath.directory(root, parentPath);
    boolean exists =
        parent != null && Files.exists(parent.resolve(name), LinkOption.NOFOLLOW_LINKS);
    if (parent == null || (exists && !name.equals(RESOLVER))) {
      directory = null;
      originalModified = null;
      modifiedAfterCreation = null;
    } else {
      originalModified = Files.getLastModifiedTime(parent);
      if (exists) {
        Files.move(parent.resolve(name), parent.resolve(backupName));
      }
      Path file = Files.writeString(parent.resolve(name), text);
      String mode = text.startsWith("#!") ? "rwxr-xr-x" : "rw-r--r--";
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      modifiedAfterCreation = Files.getLastModifiedTime(parent);
      directory = (SecureDirectoryStream<Path>) Files.newDirectoryStream(parent);
    }
  }

  /** The files that make packages install as they would in the running VM. */
  static List<TemporaryFile> forPackages(Path root) throws IOException {
    List<TemporaryFile> files = new ArrayList<>();
    if (GuestPath.directory(root, "/var/lib/dpkg") != null) { // prevents services from starting
      files.add(new TemporaryFile(root, "/usr/sbin", "policy-rc.d", "#!/bin/sh\nexit 101\n"));
    }
    // An initramfs with only the host's drivers would not boot the VM.
    files.add(
        new TemporaryFile(
            root,
            "/usr/share/initramfs-tools/conf-hooks.d",
            "zz-intarsia",
            "test \"$MODULES\" != dep || MODULES=most\n"));
    files.add(new TemporaryFile(root, "/etc/dracut.conf.d", "zz-intarsia.conf", "hostonly=no\n"));
    // The root device is a loop device here, so GRUB must refer to it by UUID, unless the guest has
    // chosen a label or the partition's UUID.
    files.add(
        new TemporaryFile(
            root,
            "/etc/default/grub.d",
            "zz-intarsia.cfg",
"""
case $GRUB_DEVICE:$GRUB_DISABLE_LINUX_PARTUUID:$GRUB_DEVICE_PARTUUID in
  *=*:*:* | *:false:?*) ;;
  *) GRUB_DISABLE_LINUX_UUID=false ;;
esac
"""));
    // rpm's unshare plugin would fail every scriptlet: the chroot may not create namespaces.
    files.add(
        new TemporaryFile(
            root, "/etc/rpm", "macros.zz-intarsia", "%__transaction_unshare %{nil}\n"));
    Path resolver = Path.of("/etc", RESOLVER);
    if (Files.exists(resolver)) { // use the host's DNS configuration
      files.add(new TemporaryFile(root, "/etc", RESOLVER, Files.readString(resolver)));
    }
    return files;
  }

  /**
   * Removes the file unless the command replaced it, and restores the directory's modification time
   * if nothing else changed.
   */
  @Override
  public void close() throws IOException {
    if (directory != null) {
      try (directory) {
        BasicFileAttributeView times = directory.getFileAttributeView(BasicFileAttributeView.class);
        boolean isDirectoryUnchanged =
            times.readAttributes().lastModifiedTime().equals(modifiedAfterCreation);
        boolean isOurs = isOurs(directory);
        if (isOurs) {
          directory.deleteFile(name);
        }
        try {
          if (isOurs) {
            directory.move(backupName, directory, name);
          } else {
            directory.deleteFile(backupName);
          }
        } catch (NoSuchFileException e) {
          // the guest had no such file
        }
        if (isDirectoryUnchanged && isOurs) {
          times.setTimes(originalModified, null, null);
        }
      }
    }
  }

  private boolean isOurs(SecureDirectoryStream<Path> parent) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try {
      BasicFileAttributes file =
          parent
              .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
              .readAttributes();
      if (!file.isRegularFile() || file.size() != bytes.length) {
        return false;
      }
      ByteBuffer found = ByteBuffer.allocate(bytes.length);
      Set<OpenOption> options = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
      try (SeekableByteChannel channel = parent.newByteChannel(name, options)) {
        while (found.hasRemaining() && channel.read(found) >= 0) {}
      }
      return Arrays.equals(found.array(), bytes);
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
