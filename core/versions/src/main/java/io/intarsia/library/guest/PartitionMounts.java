package io.intarsia.library.guest;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.MountTable;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.Paths;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Marks the guest's mount points in a partition that is read without its mounts. */
final class PartitionMounts {
  private final PathWalk guest;
  private final Named partition;
  private final MountTable marks = MountTable.ofPartition();

  private PartitionMounts(PathWalk guest, Named partition) {
    this.guest = guest;
    this.partition = partition;
  }

  /** The top of a partition, in which each mount point says where its files are. */
  static MountedPath top(ObjectSource objects, MountedPath guestRoot, Named partition)
      throws IOException {
    var mounts = new PartitionMounts(new PathWalk(objects, guestRoot, guestRoot), partition);
    for (MountedPath mount : guestRoot.mountsBelow()) {
      String source = mount.fileSystem().partition() + ":" + text(mount.path().path());
      mounts.mark(
          mount.shown(),
          "the guest mounts %s at %s, and a path with a partition does not follow mounts"
              .formatted(source, text(mount.shown())));
    }
    for (MountedPath.Problem problem : guestRoot.problems()) {
      mounts.mark(problem.path(), problem.reason());
    }
    String problem = mounts.holds(guestRoot) ? guestRoot.problem() : null;
    return new MountedPath(
        MountedPath.top(partition.fileSystem()).path(), partition, mounts.marks, problem);
  }

  /** The directory that a mount covers is in the file system of its parent. */
  private void mark(byte[] point, String reason) throws IOException {
    int nameStart = new String(point, StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1;
    byte[] name = Arrays.copyOfRange(point, nameStart, point.length);
    try {
      MountedPath parent = guest.find(Arrays.copyOf(point, nameStart), true);
      if (name.length > 0 && parent != null && holds(parent)) {
        marks.fail(Paths.child(parent.path().path(), name), reason);
      }
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      DebugLog.ignored("cannot reach a mount point", e); // reading its parent reports this
    }
  }

  private boolean holds(MountedPath file) {
    return file.fileSystem().partition().equals(partition.partition());
  }

  private static String text(byte[] path) {
    return new String(path, StandardCharsets.UTF_8);
  }
}
