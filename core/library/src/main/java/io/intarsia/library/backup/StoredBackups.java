package io.intarsia.library.backup;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The backup list of a store that is open in this process. Thread-safe. */
public record StoredBackups(Workspaces workspaces) implements BackupRecords {
  @Override
  public String storeId() throws IOException {
    return Store.header(workspaces.location()).id().substring(0, 8);
  }

  @Override
  public void report(BackupAttempt attempt) throws IOException {
    workspaces.run(workspace -> {
      workspace.requireWritable();
      new BackupReport(workspace, attempt).run();
    });
  }

  @Override
  public void record(String image, BackupCheck check) throws IOException {
    workspaces.run(workspace -> new BackupChecks(workspace).record(image, check));
  }

  /**
   * Records a verification of the whole store. Damage may prevent that, so it never fails.
   *
   * @param damages for each damage found, the versions that it affects
   */
  public void recordAll(List<List<String>> damages, Instant start, Progress progress) {
    try {
      workspaces.run(workspace -> new BackupChecks(workspace).recordAll(damages, start));
    } catch (IOException e) {
      progress.note("'intarsia backups' will not show this result: " + e.getMessage());
    }
  }

  @Override
  public List<BackupStatus> list() throws IOException {
    return workspaces.call(workspace -> {
      BackupFiles files = new BackupFiles(workspace);
      List<BackupEntry> entries = files.all();
      Map<String, List<BackupDetails>> details =
          files.details().stream().collect(Collectors.groupingBy(BackupDetails::uuid));
      List<StoredCheck> checks = files.checks();
      Instant now = workspace.now();
      DamageMarks marks = KnownDamage.of(workspace);
      return workspace.read(catalog -> {
        BackupView view = new BackupView(workspace.rights(), catalog);
        List<BackupStatus> list = new ArrayList<>();
        for (BackupEntry entry : entries) {
          if (view.maySee(entry)) {
            List<BackupDetails> own = details.getOrDefault(entry.uuid(), List.of());
            list.add(view.status(entry, own, checks, marks, now));
          }
        }
        list.sort(Comparator.comparing(BackupStatus::vm).thenComparing(BackupStatus::uuid));
        return list;
      });
    });
  }

  @Override
  public void forget(String vm) throws IOException {
    workspaces.run(workspace -> forget(workspace, vm));
  }

  private static void forget(Workspace workspace, String vm) throws IOException {
    workspace.requireWritable();
    BackupFiles files = new BackupFiles(workspace);
    List<BackupEntry> all = files.all();
    BackupView view = new BackupView(workspace.rights(), workspace.catalog());
    List<BackupEntry> matches = new ArrayList<>();
    for (BackupEntry entry : all) {
      if ((entry.vm().equals(vm) || entry.uuid().equalsIgnoreCase(vm)) && view.maySee(entry)) {
        workspace.rights().require(AccessRight.ADMIN, view.image(entry));
        matches.add(entry);
      }
    }
    List<String> uuids = matches.stream().map(BackupEntry::uuid).distinct().sorted().toList();
    if (uuids.isEmpty()) {
      throw new NoSuchVersionException(
          "there is no VM '" + vm + "' with backups; run 'intarsia backups' to list the VMs");
    }
    if (uuids.size() > 1) {
      throw new LibraryException(
          "several VMs are named '"
              + vm
              + "'; specify one of these UUIDs: "
              + String.join(", ", uuids));
    }
    files.change(uuids.getFirst(), entries -> entries.removeAll(matches));
    files.changeDetails(uuids.getFirst(), _ -> {});
    files.changeChecks(uuids.getFirst(), _ -> {});
  }
}
