package io.intarsia.maintain.edit;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.mount.RawDiskFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One edit whose command gets clones of the version's disks as files. */
final class UnmountedEdit {
  private final NextVersion next;
  private final LiveImages images;
  private final VersionDetails base;
  private final ImageReference version;
  private final EditRequest request;
  private final List<TemporaryImage> clones = new ArrayList<>();
  private final List<WritableDisk> disks = new ArrayList<>();

  UnmountedEdit(NextVersion next, VersionDetails base, EditRequest request) {
    this.next = next;
    this.images = next.images();
    this.base = base;
    this.version = new ImageReference(base.summary().image(), base.summary().version());
    this.request = request;
  }

  /** Returns the new version, or null if nothing was written. Each level clones one more disk. */
  @Nullable CheckInResult run(Progress progress) throws IOException {
    if (disks.size() == base.disks().size()) {
      BootGuard guard = BootGuard.of(List.copyOf(disks));
      HostKeyGuard keys = request.keepsHostKeys() ? null : new HostKeyGuard(List.copyOf(disks));
      List<RangeList> written = runCommand();
      guard.requireStillBootable();
      if (keys != null) {
        keys.requireNoNewKeys();
      }
      return commit(written, progress);
    }
    try (TemporaryImage clone =
            images.createTemporary("edit-" + version.name(), version, disks.size(), null);
        WritableDisk disk = images.open(clone.name())) {
      images.beginEdit(clone.name());
      clones.add(clone);
      disks.add(disk);
      return run(progress);
    }
  }

  private List<RangeList> runCommand() throws IOException {
    try (RawDiskFiles files =
        RawDiskFiles.open("live/" + clones.getFirst().name(), disks, images.diskServers())) {
      int status = DiskCommand.run(request.command(), files.paths(), request.redirectsOutput());
      files.requireNoErrors(); // more telling than the status
      EditRequest.requireSuccess(status);
      return files.finish();
    }
  }

  private @Nullable CheckInResult commit(List<RangeList> written, Progress progress)
      throws IOException {
    if (written.stream().allMatch(ranges -> ranges.count() == 0)) {
      return null;
    }
    if (disks.size() == 1) {
      return next.commit(clones.getFirst(), request.commit(version), progress);
    }
    List<GivenMachine.Disk> changed = new ArrayList<>();
    for (int i = 0; i < disks.size(); i++) {
      clones.get(i).sync();
      ChangedRanges ranges = ChangedRanges.of(written.get(i), disks.get(i).size());
      changed.add(
          new GivenMachine.Disk(
              disks.get(i),
              base.disks().get(i).sectorBytes(),
              new GivenMachine.Changes(i, ranges)));
    }
    CheckInRequest checkIn =
        CheckInRequest.builder(next.image())
            .derivedFrom(version)
            .message(request.messageOrCommand())
            .keepDefault(request.keepDefault())
            .release(request.releaseOf(version).withDefaultSeen(next.defaultSeen()))
            .newestSeen(next.newestSeen())
            .trust(base.knownTrust())
            .build();
    // No attachments: with a backup's metadata, the next incremental backup would build on the
    // edit.
    return next.library()
        .checkIn(new GivenMachine(changed, List.of(), base.summary().id()), checkIn, progress);
  }
}
