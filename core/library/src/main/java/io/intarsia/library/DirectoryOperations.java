package io.intarsia.library;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.library.maintenance.DirectoryUsage;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Extends store-wide operations to the live directory. A directory that cannot be examined never
 * makes them fail.
 */
record DirectoryOperations(LocalServices library) {
  private @Nullable DirectoryService service() {
    return library.isMirror()
            || !Files.isDirectory(library.directory().resolve(StoreFile.LIVE_DIRECTORY.folder()))
        ? null
        : ServiceLoader.load(DirectoryService.class).findFirst().orElse(null);
  }

  DirectoryUsage usage() {
    DirectoryService service = service();
    try {
      return service == null ? DirectoryUsage.NONE : service.usage(library);
    } catch (IOException e) {
      DebugLog.ignored("cannot count the files of the live directory", e);
      return DirectoryUsage.NONE;
    }
  }

  void releaseDeleted(Progress progress) {
    DirectoryService service = service();
    try {
      if (service != null) {
        service.releaseDeleted(library);
      }
    } catch (IOException e) {
      progress.note("files deleted from the live directory were not freed: " + e.getMessage());
    }
  }

  VerifyResult verify(VerifyResult store) {
    List<Gap> gaps = new ArrayList<>();
    return store.with(verify(store.damaged(), gaps), gaps);
  }

  private List<Damage> verify(List<Damage> found, List<Gap> gaps) {
    DirectoryService service = service();
    try {
      return service == null ? found : service.verify(library, found);
    } catch (IOException e) {
      gaps.add(gap("the names in the live directory were not verified: " + e.getMessage()));
      return found;
    }
  }

  private static Gap gap(String reason) {
    return Gap.ofStep("live-directory", reason);
  }

  /** Adds the directory's repair to that of the store. */
  RepairResult repair(RepairResult store, Progress progress) throws IOException {
    DirectoryService service = service();
    if (service == null) {
      return store;
    }
    List<Gap> gaps = new ArrayList<>();
    DirectoryService.Repaired done;
    try {
      done = service.repair(library, store.damaged());
    } catch (IOException e) {
      String note = "cannot repair the live directory: " + e.getMessage();
      gaps.add(gap(note));
      done = new DirectoryService.Repaired(0, List.of(note), List.of());
    }
    List<Damage> damaged =
        done.damagedFiles() == 0
            ? verify(store.damaged(), gaps)
            : library.verify(new VerifyRequest(0, false), progress).damaged();
    return new RepairResult(
        store.damagedFiles() + done.damagedFiles(),
        store.lost(),
        store.restored(),
        store.seconds(),
        store.reindexed(),
        Stream.concat(store.notes().stream(), done.notes().stream()).toList(),
        damaged,
        store.damagedLeftOut(),
        Stream.concat(store.lostFiles().stream(), done.lostFiles().stream()).toList(),
        gaps);
  }
}
