package io.intarsia.library;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkin.Reindex;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.maintenance.PurgeAdvice;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.AutomaticRepair;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.stable.CachedValues;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;

/** The part of {@link LocalLibrary} that stores versions. */
interface LocalCheckIns extends LocalPart {
  @Override
  default CheckInResult checkIn(CheckInRequest request, Progress progress) throws IOException {
    return new PurgeAdvice(workspaces())
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace,
              new CheckIn(workspace, request, progress).run(),
              request.backing() != null);
        });
  }

  @Override
  default CheckInResult checkIn(GivenImage image, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces())
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace,
              new CheckIn(workspace, request, image, progress).run(),
              request.backing() != null);
        });
  }

  @Override
  default CheckInResult checkIn(ChangedDisk disk, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces())
        .call(workspace -> {
          workspace.requireWritable();
          return afterCheckIn(
              workspace, new CheckIn(workspace, request, progress).run(disk), disk.base() != null);
        });
  }

  @Override
  default CheckInResult checkIn(GivenMachine machine, CheckInRequest request, Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces())
        .call(workspace -> {
          workspace.requireWritable();
          // Few backups are ever searched for packages, so the first query reads them.
          return afterCheckIn(
              workspace, new CheckIn(workspace, request, progress).run(machine), true);
        });
  }

  private static CheckInResult afterCheckIn(
      Workspace workspace, CheckInResult result, boolean skipsPackages) {
    Fingerprint manifest = Fingerprint.parse(result.id());
    if (!skipsPackages) {
      // This walks all files, which would cost more than storing a small change.
      VersionSoftware.prepare(workspace, manifest);
    }
    CheckInResult noted = result;
    AutomaticRepair.Result repair = AutomaticRepair.run(workspace, manifest);
    if (repair.concerns(workspace, result.image())) {
      noted = noted.withDamageFound();
    }
    for (String note : repair.notes()) {
      noted = noted.withNote(note);
    }
    UsageHistory.recordIfSmall(workspace);
    return noted;
  }

  @Override
  default CheckInResult reindex(ImageReference image, Progress progress) throws IOException {
    return workspaces()
        .call(workspace -> {
          workspace.requireWritable();
          VersionFinder.Found found = VersionFinder.version(workspace, image);
          workspace.permissions().require(AccessRight.WRITE, found.image());
          Quarantine.prepare(workspace);
          CheckInResult result = new Reindex(workspace, found, progress).run();
          CachedValues.copy(
              workspace, Fingerprint.read(found.version().manifest(), 0).toHex(), result.id());
          new VersionSoftware(workspace).of(VersionFinder.version(workspace, image));
          return result;
        });
  }
}
