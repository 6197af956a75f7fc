package io.intarsia.maintain.rebase.merge;

import static io.intarsia.maintain.agent.SystemCallException.E2BIG;
import static io.intarsia.maintain.agent.SystemCallException.EINVAL;
import static io.intarsia.maintain.agent.SystemCallException.ENOTEMPTY;
import static io.intarsia.maintain.agent.SystemCallException.EOPNOTSUPP;
import static io.intarsia.maintain.agent.SystemCallException.EPERM;
import static io.intarsia.maintain.agent.SystemCallException.ERANGE;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.PosixAcl;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.system.ReplacedFile;
import java.io.IOException;
import java.util.Objects;

/**
 * Replaces individual files of an opened system with stored ones, each as a whole. A path that
 * leads through a symbolic link does not count as the file behind it. Not thread-safe.
 */
final class SystemPatch {
  /** How a file system such as FAT refuses an attribute that it cannot have. */
  private static final int[] UNSUPPORTED = {EPERM, EOPNOTSUPP, EINVAL, ERANGE, E2BIG};

  private static final int SET_ID_BITS = 06000;

  /** To the kernel, this ID means "unchanged". */
  private static final long NO_ID = 0xFFFF_FFFFL;

  private final ImageFiles files;
  private String lastDirectory = "";

  /** Writes a file's data. It may leave out zeros. */
  @FunctionalInterface
  interface Content {
    void writeTo(ImageFile file) throws IOException;
  }

  SystemPatch(ImageFiles files) {
    this.files = files;
  }

  /** Whether the parent directory of a path exists, and has nothing of that name. */
  boolean isVacant(String path) throws IOException {
    return hasParent(path) && !files.exists(path);
  }

  private boolean hasParent(String path) throws IOException {
    String parent = ImageFiles.parent(path);
    boolean exists =
        parent.isEmpty()
            || parent.equals(lastDirectory)
            || (files.isDirectory(parent) && files.resolve(parent).equals(parent));
    lastDirectory = exists ? parent : "";
    return exists;
  }

  /** Removes a file or an empty directory. A missing path is not an error. */
  void remove(String path) throws IOException {
    FileStatus status = hasParent(path) ? files.status(path) : null;
    if (status != null) {
      files.attempt(new int[] {ENOTEMPTY}, status.isDirectory() ? Call.RMDIR : Call.UNLINK, path);
    }
  }

  /** Writes a stored entry. Only a regular file uses the content. */
  void write(String path, DirectoryEntry entry, long sizeBytes, Content content)
      throws IOException {
    if (entry.type() == FileType.DIRECTORY) {
      requireParent(path);
      if (!files.isDirectory(path)) {
        files.delete(path);
        files.call(Call.MKDIR, path, 0700);
      }
      setAttributes(path, entry);
    } else {
      replace(
          path,
          temporary -> {
            create(temporary, entry, sizeBytes, content);
            setAttributes(temporary, entry);
          });
    }
  }

  /** Creates a hard link to an existing path. */
  void link(String path, String existing) throws IOException {
    replace(path, temporary -> files.call(Call.LINK, existing, temporary));
    // A rename leaves it if both names were already the same file.
    files.delete(ImageFiles.parent(path) + ReplacedFile.TEMPORARY_NAME);
  }

  private void requireParent(String path) throws IOException {
    if (!hasParent(path)) {
      throw new LibraryException(
          "in the image, " + RawText.decode(ImageFiles.parent(path)) + " is not a directory");
    }
  }

  private void replace(String path, IoConsumer<String> creation) throws IOException {
    requireParent(path);
    String temporary = ImageFiles.parent(path) + ReplacedFile.TEMPORARY_NAME;
    try {
      files.delete(temporary);
      creation.accept(temporary);
      if (files.isDirectory(path)) {
        files.call(Call.RMDIR, path);
      }
      files.rename(temporary, path);
    } catch (SystemCallException e) {
      throw e.about(path);
    }
  }

  private void create(String path, DirectoryEntry entry, long sizeBytes, Content content)
      throws IOException {
    long minor = entry.deviceMinor();
    long device = (minor & 0xFF) | (long) entry.deviceMajor() << 8 | (minor & ~0xFF) << 12;
    switch (entry.type()) {
      case FILE -> {
        try (ImageFile file =
            files.open(path, ImageFile.WRITE | ImageFile.CREATE | ImageFile.EXCLUSIVE, 0600)) {
          content.writeTo(file);
          file.call(Call.TRUNCATE, sizeBytes);
        }
      }
      case SYMLINK -> files.call(Call.SYMLINK, Objects.requireNonNull(entry.target()), path);
      case CHARACTER_DEVICE -> files.call(Call.MKNOD, path, FileStatus.CHARACTER_DEVICE, device);
      case BLOCK_DEVICE -> files.call(Call.MKNOD, path, FileStatus.BLOCK_DEVICE, device);
      case FIFO -> files.call(Call.MKNOD, path, FileStatus.FIFO, 0);
      case SOCKET -> files.call(Call.MKNOD, path, FileStatus.SOCKET, 0);
      case DIRECTORY -> throw new IllegalArgumentException("a directory");
    }
  }

  /** Changing the owner clears set-ID bits and capabilities, and the mode rewrites the ACL. */
  private void setAttributes(String path, DirectoryEntry entry) throws IOException {
    boolean hasOwner =
        entry.uid() != NO_ID
            && entry.gid() != NO_ID
            && files.attempt(UNSUPPORTED, Call.CHOWN, path, entry.uid(), entry.gid());
    if (entry.type() != FileType.SYMLINK) {
      files.attempt(UNSUPPORTED, Call.CHMOD, path, entry.mode() & ~(hasOwner ? 0 : SET_ID_BITS));
    }
    for (Xattr xattr : entry.xattrs()) {
      boolean isAcl = PosixAcl.isAcl(RawText.of(xattr.name()));
      byte[] value = isAcl ? PosixAcl.forKernel(xattr.value()) : xattr.value();
      files.attempt(UNSUPPORTED, Call.SETXATTR, path, xattr.name(), value, 0);
    }
    files.setModified(path, new FileStatus.Time(entry.mtimeSeconds(), entry.mtimeNanos()));
  }
}
