package io.intarsia.backup.policy;

import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the backup attempts of one host in the store. */
public record BackupRecorder(Library library, String host) {
  public void record(
      Vm vm,
      String image,
      @Nullable BackupResult result,
      @Nullable String error,
      List<String> warnings,
      long millis)
      throws IOException {
    List<BackupResult.Disk> disks = result == null ? List.of() : result.disks();
    library
        .backups()
        .report(
            new BackupAttempt(
                vm.name(),
                vm.uuid(),
                host,
                image,
                result == null ? null : result.version().version(),
                error,
                warnings,
                result == null ? null : result.consistency().key(),
                millis,
                disks.stream().mapToLong(BackupResult.Disk::readBytes).sum()));
  }
}
