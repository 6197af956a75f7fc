package io.intarsia.library.backup;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The backups of a library whose store this process has opened. Thread-safe. */
public final class StoredBackups implements BackupRecords {
  private final Workspaces workspaces;

  public StoredBackups(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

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
  public List<BackupStatus> list() throws IOException {
    return workspaces.call(workspace -> {
      List<BackupEntry> entries = new BackupFiles(workspace).all();
      DamageMarks marks = DamageMarks.read(workspace.location(), workspace.keys());
      return workspace.read(catalog -> {
        BackupView view = new BackupView(workspace.rights(), catalog);
        List<BackupStatus> list = new ArrayList<>();
        for (BackupEntry entry : entries) {
          if (view.maySee(entry)) {
            list.add(view.status(entry, marks));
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
    List<BackupEntry> meant = new ArrayList<>();
    for (BackupEntry entry : all) {
      if ((entry.vm().equals(vm) || entry.uuid().equalsIgnoreCase(vm)) && view.maySee(entry)) {
        workspace.rights().require(AccessRight.ADMIN, view.image(entry));
        meant.add(entry);
      }
    }
    List<String> uuids = meant.stream().map(BackupEntry::uuid).distinct().sorted().toList();
    if (uuids.isEmpty()) {
      throw new NoSuchVersionException(
          "there is no VM '" + vm + "' with backups; 'intarsia backups' shows what there is");
    }
    if (uuids.size() > 1) {
      throw new LibraryException(
          "several VMs are called '" + vm + "': name one of " + String.join(", ", uuids));
    }
    files.change(uuids.getFirst(), entries -> entries.removeAll(meant));
  }
}
