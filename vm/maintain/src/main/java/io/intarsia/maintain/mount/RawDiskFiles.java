package io.intarsia.maintain.mount;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.bind.Mask;
import io.intarsia.maintain.disk.PartUsage;
import io.intarsia.maintain.host.HostUser;
import io.intarsia.maintain.host.PrivateRoot;
import io.intarsia.maintain.host.WorkDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Disks as raw files in a private directory. The host does not parse their contents. */
public final class RawDiskFiles implements AutoCloseable {
  /** Helpers such as the nbdkit of virt-v2v exit shortly after their parent. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final List<DiskFile> files = new ArrayList<>();
  private final List<Path> paths = new ArrayList<>();
  private final PartUsage usage = new PartUsage(Mask.NONE);
  private final AtomicReference<@Nullable LibraryException> failure = new AtomicReference<>();
  private final WorkDirectory work;
  private @Nullable Mount mount;

  private RawDiskFiles(WorkDirectory work) {
    this.work = work;
  }

  /**
   * Exposes disks, which the caller closes afterwards.
   *
   * @param source the name in the host's mount table
   */
  public static RawDiskFiles open(String source, List<WritableDisk> disks, DiskServers servers)
      throws IOException {
    RawDiskFiles result = new RawDiskFiles(WorkDirectory.create());
    try {
      result.mount(source, disks, servers);
      return result;
    } catch (IOException | RuntimeException e) {
      result.close();
      throw e;
    }
  }

  private void mount(String source, List<WritableDisk> disks, DiskServers servers)
      throws IOException {
    Map<String, FuseNode> names = new LinkedHashMap<>();
    for (WritableDisk disk : disks) {
      String name = "d" + files.size() + ".raw";
      files.add(new DiskFile(disk, files.size() + 2L, HostUser.id(), usage));
      names.put(name, files.getLast());
      paths.add(work.parts().resolve(name));
    }
    FuseNode root = new PrivateRoot(HostUser.id(), new FixedDirectory(names));
    mount =
        Mount.of(
            work.parts(), root, new Mount.Options(source, false, false), this::failed, servers);
  }

  private void failed(String path, Throwable cause) {
    String reason = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    failure.compareAndSet(
        null,
        new LibraryException(
            "cannot read or write %s: %s; the image was not changed"
                .formatted(path.replace("/", ""), reason),
            cause));
  }

  /** In the order of the disks. This process must not open them. */
  public List<Path> paths() {
    return List.copyOf(paths);
  }

  /** Throws if a read or write has failed, since not every program reports that. */
  public void requireNoErrors() throws LibraryException {
    LibraryException first = failure.get();
    if (first != null) {
      throw first;
    }
  }

  /** Waits until all files are closed, and returns the ranges that were written to each disk. */
  public List<RangeList> finish() throws IOException {
    try {
      if (!usage.awaitClosed(CLOSE_TIMEOUT)) {
        throw new LibraryException(
            "a process that the command left running still has a disk open; the image was not"
                + " changed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    requireNoErrors();
    return files.stream().map(DiskFile::written).toList();
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // a pending interrupt would abort the cleanup
    try (work) {
      if (mount != null) {
        mount.close();
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
