package io.intarsia.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkin.PatchedDisk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** Serves the clients that edit the images of this store. */
record LocalEdits(Library library, Workspaces workspaces) implements EditService {
  private static final int MAX_BATCH_BYTES = Budget.scaled(4 << 20);

  @Override
  public void requireCheckIn(String name) throws IOException {
    workspaces.run(workspace -> {
      workspace.requireWritable();
      workspace.permissions().requireName(name);
      workspace
          .permissions()
          .requireCheckIn(
              name,
              workspace.read(catalog -> Optional.ofNullable(catalog.image(name))).orElse(null));
    });
  }

  @Override
  public void sendParts(
      List<String> versions, List<String> names, boolean areObjects, int maxBytes, OutputStream out)
      throws IOException {
    if (names.size() > MAX_PARTS) {
      throw new LibraryException("protocol error: too many parts were requested at once");
    }
    int limit = Math.clamp(maxBytes, 1, MAX_BATCH_BYTES);
    out.write(
        workspaces.call(
            workspace -> new ReadableParts(workspace, versions).batch(names, areObjects, limit)));
  }

  @Override
  public CheckInResult checkInChanges(
      GivenMachine machine, CheckInRequest request, Progress progress) throws IOException {
    String base = machine.base();
    GivenMachine.Changes changes =
        machine.disks().size() == 1 ? machine.disks().getFirst().changes() : null;
    if (base == null
        || changes == null
        || changes.baseDisk() < 0
        || request.keepFile()
        || request.backing() != null) {
      throw new LibraryException("protocol error: expected the changes to one stored disk");
    }
    requireCheckIn(request.name());
    ByteSource given = machine.disks().getFirst().bytes();
    try (ByteSource stored = library.openDisk(base, changes.baseDisk())) {
      if (given.size() < stored.size()
          || (given.size() > stored.size()
              && changes.ranges().nextSame(stored.size()) < given.size())) {
        throw new LibraryException("protocol error: the changes do not fit the stored disk");
      }
      ByteSource disk = new PatchedDisk(stored, given, changes.ranges());
      return library.checkIn(
          new ChangedDisk(disk, base, changes.baseDisk(), changes.ranges()), request, progress);
    }
  }
}
