package io.intarsia.maintain.host;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.fuse.kernel.MountDeniedException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.host.HostMounts.Mounted;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A private host directory for one mounted image, locked for the lifetime of the process. Mounts
 * left by a killed process are removed when the next directory is created.
 *
 * <pre>
 * /run/intarsia-mounts/  only for root; other users have it elsewhere
 *   lock                 held while a directory is created, cleaned or removed
 *   123456.scratch       the path of a directory for large files, if there is one
 *   123456/
 *     lock               held while the image is in use
 *     parts/             the partitions as files
 *     agent/             the agent's files, while it starts
 *     root/              the system
 *     spare/             the package manager's files, if they must stay in memory
 * </pre>
 */
public final class WorkDirectory implements AutoCloseable {
  private static final String LOCK = "lock";
  private static final String AGENT = "agent";
  private static final String SCRATCH_PREFIX = "intarsia-packages";

  /** This process's directories. Reopening and closing a lock file would release the lock. */
  private static final Set<Path> OURS = new HashSet<>();

  private final Path path;
  private final FileChannel lock;

  private WorkDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  public static WorkDirectory create() throws IOException {
    Path parent = HostUser.runtimeDirectory();
    createPrivate(parent);
    synchronized (OURS) {
      try (FileChannel channel = openLock(parent);
          FileLock _ = channel.lock()) {
        clean(parent);
        Path path = Files.createTempDirectory(parent, "");
        FileChannel lock = openLock(path);
        lock.lock();
        OURS.add(path);
        WorkDirectory work = new WorkDirectory(path, lock);
        Files.createDirectory(work.parts());
        Files.createDirectory(work.root());
        Files.createDirectory(work.spare());
        work.makeShared();
        return work;
      }
    }
  }

  /** Propagates unmounts to other namespaces, which would otherwise keep file systems busy. */
  private void makeShared() throws IOException {
    if (HostUser.isRoot() && !HostMounts.containing(path).isShared()) {
      String name = path.toString();
      try {
        HostProgram.run(List.of("mount", "--bind", "--make-shared", "--", name, name));
      } catch (LibraryException e) {
        remove();
        throw new MountDeniedException(true, e);
      }
    }
  }

  private static void createPrivate(Path directory) throws IOException {
    try {
      Files.createDirectory(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (AccessDeniedException e) {
      throw new MountDeniedException(
          HostUser.isRoot(), new IOException("cannot create " + directory, e));
    } catch (FileAlreadyExistsException e) {
      if (!isOwn(directory)) {
        throw new LibraryException("cannot use " + directory + ": it is owned by another user", e);
      }
    }
  }

  private static FileChannel openLock(Path directory) throws IOException {
    return FileChannel.open(
        directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  public Path parts() {
    return path.resolve("parts");
  }

  /** Does not exist yet. */
  public Path agent() {
    return path.resolve(AGENT);
  }

  /** The mount point of the system. */
  public Path root() {
    return path.resolve("root");
  }

  public Path spare() {
    return path.resolve("spare");
  }

  /** Creates a directory for large files. The caller deletes it before it creates another. */
  public Path createScratch(Path parent) throws IOException {
    Path scratch = Files.createTempDirectory(parent, SCRATCH_PREFIX).toAbsolutePath();
    Files.writeString(scratchRecord(path), scratch.toString());
    return scratch;
  }

  private static Path scratchRecord(Path directory) {
    return Path.of(directory + ".scratch");
  }

  private static void deleteScratch(Path directory) throws IOException {
    Path record = scratchRecord(directory);
    if (Files.exists(record)) {
      String scratch = Files.readString(record);
      Files.delete(record);
      // Another user may have taken the name of a directory that was already deleted.
      if (scratch.matches(".*/" + SCRATCH_PREFIX + "\\d+")
          && Files.isDirectory(Path.of(scratch), LinkOption.NOFOLLOW_LINKS)
          && isOwn(Path.of(scratch))) {
        FileTrees.delete(Path.of(scratch));
      }
    }
  }

  private static boolean isOwn(Path file) throws IOException {
    return Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
        .equals(Files.getOwner(Path.of("/proc/self")));
  }

  /** Cleans up after dead processes. */
  private static void clean(Path parent) throws IOException {
    try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent, Files::isDirectory)) {
      for (Path directory : directories) {
        if (OURS.contains(directory)) {
          continue;
        }
        try (FileChannel channel = openLock(directory);
            FileLock free = channel.tryLock()) {
          if (free != null) {
            cleanOne(directory);
          }
        }
      }
    }
  }

  private static void cleanOne(Path directory) throws IOException {
    LoopDevice.detachBelow(directory);
    for (Mounted leftover : mountsOf(directory)) {
      HostMounts.detach(leftover.directory());
    }
    delete(directory);
  }

  /** All mounts of a work directory's partitions or below it, newest first. */
  private static List<Mounted> mountsOf(Path directory) throws IOException {
    List<Mounted> found = new ArrayList<>();
    for (Mounted mounted : HostMounts.matching(_ -> true)) {
      Path file = mounted.backingFile();
      if (mounted.directory().startsWith(directory)
          || (file != null && file.startsWith(directory))) {
        found.add(mounted);
      }
    }
    return found;
  }

  /** Deletes the unmounted directory, leaving anything that is not empty. */
  private static void delete(Path directory) throws IOException {
    deleteScratch(directory);
    if (Files.exists(directory.resolve(AGENT))) {
      FileTrees.delete(directory.resolve(AGENT));
    }
    for (String name : List.of("parts", "root", "spare", LOCK, "")) {
      try {
        Files.deleteIfExists(directory.resolve(name));
      } catch (NoSuchFileException e) {
        return;
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Mounted mounted : HostMounts.below(path)) {
      if (!mounted.directory().equals(path)) {
        HostMounts.unmount(mounted.directory());
      }
    }
    synchronized (OURS) {
      try (FileChannel channel = openLock(HostUser.runtimeDirectory());
          FileLock _ = channel.lock()) {
        remove();
      }
    }
  }

  /** Needs the parent's lock, because other processes open the files here while they clean. */
  private void remove() throws IOException {
    // Only the bind mount is left. A child of such a process may still hold a file open in it.
    for (Mounted mounted : HostMounts.below(path)) {
      HostMounts.detach(mounted.directory());
    }
    delete(path);
    OURS.remove(path);
    lock.close();
  }
}
