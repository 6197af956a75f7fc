package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores the disks that a backup job serves as one version. */
record JobCheckIn(
    Library library,
    HeldVm held,
    BackupJob job,
    DiskPlan plan,
    @Nullable LastBackup last,
    Progress progress) {

  BackupResult run(String image, StoredMachine machine, BackupResult.Consistency consistency)
      throws IOException {
    try {
      return store(image, machine, consistency);
    } catch (IOException e) {
      if (last == null || plan.incremental().isEmpty() || e instanceof InterruptedIOException) {
        throw e;
      }
      // The last backup may be damaged or removed. Other causes fail again.
      for (VmDisk disk : plan.incremental()) {
        plan.readInFull(
            disk, "storing changes to " + last.reference() + " failed: " + e.getMessage());
      }
      return store(image, machine, consistency);
    }
  }

  private BackupResult store(
      String image, StoredMachine machine, BackupResult.Consistency consistency)
      throws IOException {
    List<RemoteDisk> served = new ArrayList<>();
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (VmDisk disk : held.disks()) {
      RemoteDisk bytes = open(disk);
      GivenMachine.Changes changes =
          last == null || plan.whyInFull(disk) != null
              ? null
              : new GivenMachine.Changes(last.number(disk), bytes.changes());
      served.add(bytes);
      disks.add(new GivenMachine.Disk(bytes, disk.sectorBytes(), changes));
    }
    String base =
        last == null || plan.incremental().isEmpty() ? null : last.version().summary().id();
    CheckInResult version =
        library.checkIn(new GivenMachine(disks, machine.files(), base), request(image), progress);
    List<BackupResult.Disk> read = new ArrayList<>();
    for (VmDisk disk : held.disks()) {
      RemoteDisk bytes = served.get(read.size());
      read.add(
          new BackupResult.Disk(
              disk.target(), bytes.size(), bytes.readBytes(), plan.whyInFull(disk)));
    }
    return new BackupResult(version, consistency, read, null);
  }

  private RemoteDisk open(VmDisk disk) throws IOException {
    RemoteDisk bytes = job.open(disk);
    if (last == null || plan.whyInFull(disk) != null || bytes.size() == last.sizeBytes(disk)) {
      return bytes;
    }
    plan.readInFull(disk, "it has another size than in " + last.reference());
    return job.open(disk);
  }

  private CheckInRequest request(String image) {
    return new CheckInRequest(
        null,
        image,
        null,
        last == null ? null : last.reference(),
        FreeSpace.KEEP,
        Set.of(),
        true,
        List.of(),
        "backup of the VM " + held.vm().name());
  }
}
