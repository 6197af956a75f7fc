package io.intarsia.backup.take;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription.Consistency;
import io.intarsia.library.backup.MissingListing;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.ChangesToOwnBase;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores the disks that a backup job serves as one version. */
record JobCheckIn(
    LibraryServices library,
    LockedVm vm,
    BackupJob job,
    ChangeTracking tracking,
    LiveDisks live,
    @Nullable LastBackup last,
    BackupRequest backup,
    Progress progress) {

  BackupResult run(String image, StoredMachine machine, Consistency consistency)
      throws IOException {
    try {
      return store(image, machine, consistency);
    } catch (IOException e) {
      if (e instanceof SocketException || e.getCause() instanceof SocketException) {
        // The store's server was restarted, or its SSH login ended. The job still serves the same
        // point in time.
        progress.note("lost the connection to the server; restarting the transfer");
        return store(image, machine, consistency);
      }
      if (e instanceof InterruptedIOException || !giveUpBases(e)) {
        throw e;
      }
      return store(image, machine, consistency);
    }
  }

  /**
   * A base may be damaged or removed. Any other cause of the failure recurs.
   *
   * @return false if all disks were read in full anyway
   */
  private boolean giveUpBases(IOException failure) {
    boolean hadBase = false;
    for (VmDisk disk : vm.disks()) {
      DiskPlan plan = tracking.plan(disk);
      hadBase |= !(plan instanceof DiskPlan.Full);
      if (plan instanceof DiskPlan.Overlay overlay) {
        String why = "cannot build on the live image's base: " + failure.getMessage();
        tracking.readInFull(disk, overlay.otherwise().and(why).reason());
      } else if (last != null && plan.buildsOnLast()) {
        tracking.readInFull(
            disk,
            "cannot back up incrementally from " + last.reference() + ": " + failure.getMessage());
      }
    }
    return hadBase;
  }

  private BackupResult store(String image, StoredMachine machine, Consistency consistency)
      throws IOException {
    List<RemoteDisk> served = new ArrayList<>();
    List<Long> probedBytes = new ArrayList<>();
    for (VmDisk disk : vm.disks()) {
      RemoteDisk bytes = open(disk);
      served.add(bytes);
      probedBytes.add(bytes.readBytes());
      bytes.limit(backup.limit());
      String part = tracking.plan(disk) instanceof DiskPlan.Full ? "all" : "the changed blocks";
      backup.log().accept(disk.target() + ": reading " + part + " of " + SizeText.of(bytes.size()));
    }
    DroppedRanges dropped = swap().find(served, backup.drop(), progress::note);
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (VmDisk disk : vm.disks()) {
      RemoteDisk bytes =
          served
              .get(disks.size())
              .withZeros(dropped.onDisk(disks.size()), swap().droppedBefore(disk));
      disks.add(new GivenMachine.Disk(bytes, disk.sectorBytes(), changes(disk, bytes)));
    }
    String base =
        last == null || tracking.incremental().isEmpty() ? null : last.version().summary().id();
    List<Attachment> files = new ArrayList<>(machine.withDropped(dropped).files());
    files.addAll(live.attachments(dropped));
    CheckInResult version =
        library.checkIn(
            new GivenMachine(disks, files, base), request(image, consistency), progress);
    version.notes().forEach(progress::note);
    warnOfPlainScratch();
    List<BackupResult.Disk> read = new ArrayList<>();
    for (VmDisk disk : vm.disks()) {
      RemoteDisk bytes = served.get(read.size());
      String why = tracking.plan(disk) instanceof DiskPlan.Full(String reason) ? reason : null;
      long readBytes = bytes.readBytes() - probedBytes.get(read.size());
      read.add(
          new BackupResult.Disk(
              disk.target(), bytes.size(), readBytes, why, dropped.onDisk(read.size()).bytes()));
    }
    List<String> listingWarnings = listingWarnings(version);
    listingWarnings.forEach(progress::note);
    warnOfLimits(version);
    return new BackupResult(version, consistency, read, listingWarnings, null);
  }

  private void warnOfLimits(CheckInResult version) {
    for (Understood place : version.understood()) {
      if (place.files() > 0 && place.problem() != null && PlanLimits.isReachedIn(place.problem())) {
        progress.note(
            "%s can be restored, but its file listing for %s is incomplete (%s)"
                .formatted(
                    new ImageReference(version.image(), version.version()),
                    place.place(),
                    place.problem()));
      }
    }
  }

  private List<String> listingWarnings(CheckInResult version) {
    ImageReference stored = new ImageReference(version.image(), version.version());
    Map<String, String> warnings = new LinkedHashMap<>();
    for (Understood place : version.understood()) {
      if (place.files() == 0 && place.filesystem() != null && place.problem() != null) {
        var missing = new MissingListing(place.place(), place.filesystem(), place.problem());
        warnings.put(place.place(), missing.warning(stored.toString()));
      }
    }
    if (warnings.isEmpty()) {
      return List.of();
    }
    try {
      // Some places, such as encrypted swap, have no files to list.
      warnings
          .keySet()
          .retainAll(
              library.coverage().ofVersion(stored).stream()
                  .filter(Unexamined::isUnread)
                  .map(Unexamined::partition)
                  .toList());
    } catch (IOException e) {
      DebugLog.ignored("cannot check the backup's file listing", e);
      //  The backup is stored, and must not fail for this.
    }
    return List.copyOf(warnings.values());
  }

  private SwapSearch swap() {
    return new SwapSearch(vm, tracking, last);
  }

  private void warnOfPlainScratch() {
    if (vm.disks().stream().anyMatch(VmDisk::isEncrypted) && job.whyScratchIsPlain() != null) {
      progress.note(
          "the scratch files held decrypted data, because they could not be encrypted: "
              + job.whyScratchIsPlain());
    }
  }

  private RemoteDisk open(VmDisk disk) throws IOException {
    RemoteDisk bytes = job.open(disk);
    if (last == null || !tracking.plan(disk).buildsOnLast()) {
      return bytes;
    }
    if (bytes.size() != last.sizeBytes(disk)) {
      tracking.readInFull(disk, "the disk was resized after " + last.reference());
    } else if (wasTruncated(disk, bytes, last)) {
      tracking.readInFull(
          disk, "the disk was resized, or written outside QEMU, after " + last.reference());
    } else {
      return bytes;
    }
    return job.open(disk);
  }

  private boolean wasTruncated(VmDisk disk, RemoteDisk bytes, LastBackup since) throws IOException {
    if (tracking.plan(disk) instanceof DiskPlan.Unchanged) {
      return false;
    }
    // Counting dropped ranges as changed saves searching their zeros for data.
    ChangedRanges changes = bytes.withZeros(swap().droppedBefore(disk), new RangeList()).changes();
    try (ByteSource stored = library.openDisk(since.reference(), since.index(disk))) {
      return Truncation.erasedData(bytes.direct(() -> 0), stored, changes);
    }
  }

  private GivenMachine.@Nullable Changes changes(VmDisk disk, RemoteDisk bytes) {
    if (tracking.plan(disk) instanceof DiskPlan.Overlay overlay) {
      return new GivenMachine.Changes(
          overlay.baseDisk(), new ChangesToOwnBase(overlay.base(), bytes.changes()));
    }
    if (last == null || tracking.plan(disk) instanceof DiskPlan.Full) {
      return null;
    }
    return new GivenMachine.Changes(last.index(disk), bytes.changes());
  }

  private CheckInRequest request(String image, Consistency consistency) {
    return CheckInRequest.builder(image)
        .derivedFrom(last == null ? null : last.reference())
        .message(backup.versionMessage(vm.vm().name(), consistency))
        .build();
  }
}
