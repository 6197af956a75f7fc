package io.intarsia.library.extract;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A guest mount that was left out; a failure if that left the requested directory empty, unless the
 * user named its partition.
 */
record MountNote(byte[] path, String reason, boolean isFailure) {

  /** The notes for extracting a path. */
  static List<MountNote> of(ObjectSource objects, MountedPath start) throws IOException {
    boolean isFailure = !start.mounts().isOfPartition() && isEmptyMountPoint(objects, start);
    List<MountNote> notes = new ArrayList<>();
    for (MountedPath.Problem problem : start.problems()) {
      notes.add(new MountNote(problem.path(), problem.reason(), isFailure && notes.isEmpty()));
    }
    return notes;
  }

  /** Whether a directory may be empty only because a mount was left out. */
  static boolean isEmptyMountPoint(ObjectSource objects, MountedPath path) throws IOException {
    return path.problem() != null
        && path.entry().type() == FileType.DIRECTORY
        && new DirectoryCursor(objects, path.entry().requireDirectory()).next() == null;
  }

  void addTo(Notes notes) {
    String what = "files may be missing (" + reason + ")";
    if (isFailure) {
      notes.addMissing(what, () -> path);
    } else {
      notes.add(what, () -> path);
    }
  }
}
