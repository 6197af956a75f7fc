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

/** A file that a system has only while commands run inside it. */
final class TemporaryFile implements AutoCloseable {
  private static final String RESOLVER = "resolv.conf";

  private final Path name;
  private final String text;

  /** The temporary name of the system's own file. */
  private final Path aside;

  /** Kept open, because a command could replace it with a link to a host directory. */
  private final @Nullable SecureDirectoryStream<Path> directory;

  private final @Nullable FileTime before;
  private final @Nullable FileTime after;

  /** An existing file is left in place, unless it is the resolver configuration. */
  @SuppressWarnings("StreamResourceLeak") // close() ends it
  private TemporaryFile(Path root, String folder, String name, String text) throws IOException {
    this.name = Path.of(name);
    this.text = text;
    this.aside = Path.of("." + name + ".intarsia");
    Path place = InsidePath.directory(root, folder);
    boolean exists = place != null && Files.exists(place.resolve(name), LinkOption.NOFOLLOW_LINKS);
    if (place == null || (exists && !name.equals(RESOLVER))) {
      directory = null;
      before = null;
      after = null;
    } else {
      before = Files.getLastModifiedTime(place);
      if (exists) {
        Files.move(place.resolve(name), place.resolve(aside));
      }
      Path file = Files.writeString(place.resolve(name), text);
      String mode = text.startsWith("#!") ? "rwxr-xr-x" : "rw-r--r--";
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      after = Files.getLastModifiedTime(place);
      directory = (SecureDirectoryStream<Path>) Files.newDirectoryStream(place);
    }
  }

  /** The files that make packages install as they would in the running VM. */
  static List<TemporaryFile> forPackages(Path root) throws IOException {
    List<TemporaryFile> files = new ArrayList<>();
    if (InsidePath.directory(root, "/var/lib/dpkg") != null) { // no service starts
      files.add(new TemporaryFile(root, "/usr/sbin", "policy-rc.d", "#!/bin/sh\nexit 101\n"));
    }
    // Drivers for this machine's devices would not start the virtual one.
    files.add(
        new TemporaryFile(
            root,
            "/usr/share/initramfs-tools/conf-hooks.d",
            "zz-intarsia",
            "test \"$MODULES\" != dep || MODULES=most\n"));
    files.add(new TemporaryFile(root, "/etc/dracut.conf.d", "zz-intarsia.conf", "hostonly=no\n"));
    // The root device has another name here.
    files.add(
        new TemporaryFile(
            root, "/etc/default/grub.d", "zz-intarsia.cfg", "GRUB_DISABLE_LINUX_UUID=false\n"));
    Path resolver = Path.of("/etc", RESOLVER);
    if (Files.exists(resolver)) { // names are resolved as on this machine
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
        boolean isAsBefore = times.readAttributes().lastModifiedTime().equals(after);
        boolean isOurs = isOurs(directory);
        if (isOurs) {
          directory.deleteFile(name);
        }
        try {
          if (isOurs) {
            directory.move(aside, directory, name);
          } else {
            directory.deleteFile(aside);
          }
        } catch (NoSuchFileException e) {
          // the system had none
        }
        if (isAsBefore && isOurs) {
          times.setTimes(before, null, null);
        }
      }
    }
  }

  private boolean isOurs(SecureDirectoryStream<Path> place) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try {
      BasicFileAttributes file =
          place
              .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
              .readAttributes();
      if (!file.isRegularFile() || file.size() != bytes.length) {
        return false;
      }
      ByteBuffer found = ByteBuffer.allocate(bytes.length);
      Set<OpenOption> options = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
      try (SeekableByteChannel channel = place.newByteChannel(name, options)) {
        while (found.hasRemaining() && channel.read(found) >= 0) {}
      }
      return Arrays.equals(found.array(), bytes);
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
