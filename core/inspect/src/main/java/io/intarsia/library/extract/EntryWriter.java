package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.function.Supplier;

/** Writes one entry of a stored directory into the current host directory. */
final class EntryWriter {
  private static final int MAX_TARGET_BYTES = 4095;

  private final Posix posix;
  private final FileContents contents;
  private final OpenDirectories directories;
  private final LinkGroups links;
  private final Notes notes;
  private final Metadata metadata;
  private final Progress progress;
  private boolean syncs;
  private long written;

  EntryWriter(
      Posix posix,
      FileContents contents,
      OpenDirectories directories,
      LinkGroups links,
      Notes notes,
      Progress progress) {
    this.posix = posix;
    this.contents = contents;
    this.directories = directories;
    this.links = links;
    this.notes = notes;
    this.metadata = new Metadata(posix, notes);
    this.progress = progress;
  }

  /** Syncs each file from now on. Used when extracting a single file, which may be a disk image. */
  void syncFiles() {
    syncs = true;
  }

  long written() {
    return written;
  }

  /** Creates an empty directory that only its owner can enter; false if its name is rejected. */
  boolean makeDirectory(DirectoryEntry entry) throws IOException {
    return checkName(entry)
        && created(posix.makeDirectory(directories.current(), entry.name()), entry);
  }

  /** Applies the current directory's attributes after its entries have been written. */
  void finishDirectory(DirectoryEntry entry) throws IOException {
    HostNode node = new HostNode.Opened(posix, directories.current());
    metadata.apply(node, entry, () -> directories.path(new byte[0]));
  }

  /** Writes anything but a directory. */
  void write(DirectoryEntry entry) throws IOException {
    if (!checkName(entry)) {
      return;
    }
    if (links.isEmpty()) {
      writeNew(entry);
      return;
    }
    byte[] path = directories.path(entry.name());
    LinkGroups.Group group = links.of(path);
    byte[] first = group == null ? null : group.pathOf(entry);
    boolean done = first == null ? writeNew(entry) : link(first, entry) || writeNew(entry);
    if (done && group != null) {
      group.written(path, entry);
    }
  }

  /** Creates a hard link to an earlier file, whose data is not sent again. */
  void writeLink(byte[] first, DirectoryEntry entry) throws IOException {
    if (checkName(entry) && !link(first, entry)) {
      missing(
          "hard links were skipped because they could not be created at the destination", entry);
    }
  }

  /** Links to an earlier file; false if the host refuses. */
  private boolean link(byte[] first, DirectoryEntry entry) throws IOException {
    int directory = directories.openParent(first);
    int result = directory;
    if (directory >= 0) {
      byte[] name = HostPath.lastName(first);
      result = posix.makeLink(directory, name, directories.current(), entry.name());
      posix.close(directory);
    }
    if (result < 0 && result != -Posix.EEXIST) {
      note("hard links were extracted as separate files", entry);
      return false;
    }
    return created(result, entry) || result == -Posix.EEXIST;
  }

  private boolean writeNew(DirectoryEntry entry) throws IOException {
    return switch (entry.type()) {
      case FILE -> file(entry);
      case SYMLINK -> symlink(entry);
      case CHARACTER_DEVICE -> node(entry, Posix.S_IFCHR);
      case BLOCK_DEVICE -> node(entry, Posix.S_IFBLK);
      case FIFO -> node(entry, Posix.S_IFIFO);
      case SOCKET -> {
        note("sockets were skipped", entry);
        yield false;
      }
      case DIRECTORY -> throw new IllegalArgumentException("a directory");
    };
  }

  private boolean file(DirectoryEntry entry) throws IOException {
    Omission omission = Omission.of(entry);
    if (omission != null) {
      missing(omission.summary(), entry);
      return false;
    }
    int descriptor = posix.createFile(directories.current(), entry.name());
    if (!created(descriptor, entry)) {
      return false;
    }
    boolean complete = false;
    try {
      complete = fill(descriptor, entry);
    } finally {
      posix.close(descriptor);
      if (!complete) {
        posix.unlink(directories.current(), entry.name());
        written--;
      }
    }
    return complete;
  }

  private boolean fill(int descriptor, DirectoryEntry entry) throws IOException {
    int sized = posix.truncate(descriptor, entry.size());
    if (sized == -Posix.EFBIG || sized == -Posix.EINVAL) {
      missing(
          "files were skipped because they are too large for the destination file system", entry);
      return false;
    }
    if (sized < 0) {
      throw directories.failure(entry.name(), sized);
    }
    Supplier<byte[]> path = () -> directories.path(entry.name());
    contents.visitContent(
        entry, new SparseWriter(posix, directories, entry.name(), descriptor, progress));
    metadata.apply(new HostNode.Opened(posix, descriptor), entry, path);
    int synced = syncs ? posix.sync(descriptor) : 0;
    if (synced < 0) {
      throw directories.failure(entry.name(), synced);
    }
    return true;
  }

  private boolean symlink(DirectoryEntry entry) throws IOException {
    byte[] target = entry.target();
    if (target != null && target.length == 0) {
      missing(Omission.ENCRYPTED_LINK.summary(), entry);
      return false;
    }
    if (target == null || target.length > MAX_TARGET_BYTES || HostPath.hasZero(target)) {
      note("symbolic links were skipped because their targets are invalid on this host", entry);
      return false;
    }
    int result = posix.makeSymlink(directories.current(), entry.name(), target);
    if (result == -Posix.EPERM) {
      note(
          "symbolic links were skipped because the destination file system does not support them",
          entry);
      return false;
    }
    return created(result, entry) && finishNamed(entry);
  }

  private boolean node(DirectoryEntry entry, int type) throws IOException {
    int result =
        posix.makeNode(
            directories.current(), entry.name(), type, entry.deviceMajor(), entry.deviceMinor());
    if (result == -Posix.EPERM || result == -Posix.EINVAL) {
      note("devices and FIFOs were skipped for lack of privileges or file system support", entry);
      return false;
    }
    return created(result, entry) && finishNamed(entry);
  }

  private boolean finishNamed(DirectoryEntry entry) throws IOException {
    HostNode node = new HostNode.Named(posix, directories.current(), entry.name());
    metadata.apply(node, entry, () -> directories.path(entry.name()));
    return true;
  }

  private boolean checkName(DirectoryEntry entry) {
    if (EntryNames.isValid(entry.name())) {
      return true;
    }
    noteName(entry);
    return false;
  }

  /** Whether a name was created. Records a note if it is invalid on this host or already exists. */
  private boolean created(int result, DirectoryEntry entry) throws IOException {
    if (result >= 0) {
      written++;
      return true;
    }
    switch (-result) {
      case Posix.EEXIST ->
          missing("files were skipped because of duplicate names within a directory", entry);
      case Posix.ENAMETOOLONG, Posix.EILSEQ, Posix.EINVAL -> noteName(entry);
      default -> throw directories.failure(entry.name(), result);
    }
    return false;
  }

  private void noteName(DirectoryEntry entry) {
    missing("files were skipped because their names are invalid on this host", entry);
  }

  private void missing(String what, DirectoryEntry entry) {
    notes.addMissing(what, () -> directories.path(entry.name()));
  }

  private void note(String what, DirectoryEntry entry) {
    notes.add(what, () -> directories.path(entry.name()));
  }
}
