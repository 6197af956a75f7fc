package io.intarsia.library.backup;

import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries of all VMs, spread over 256 service files. So a report writes little, a list reads
 * few files, and no file's name shows a VM. Specified in docs/internals/formats/service.md.
 */
final class BackupFiles {
  private static final String FOLDER = "backups/";
  private static final EntryList<BackupEntry> LIST =
      new EntryList<>("backups", BackupEntry::write, BackupEntry::read);

  private final Workspace workspace;

  BackupFiles(Workspace workspace) {
    this.workspace = workspace;
  }

  /** Changes the entries of one file, under the commit lock. */
  @FunctionalInterface
  interface Change {
    void apply(List<BackupEntry> entries) throws IOException;
  }

  /** All entries. A damaged file stands there as one entry that has failed, under its own name. */
  List<BackupEntry> all() throws IOException {
    List<BackupEntry> all = new ArrayList<>();
    for (String name : ServiceFiles.list(workspace, FOLDER)) {
      try {
        all.addAll(LIST.decode(name, ServiceFiles.read(workspace, name)));
      } catch (DamagedException e) {
        all.add(damaged(name, workspace.now()));
      }
    }
    return all;
  }

  private static BackupEntry damaged(String name, Instant now) {
    String text =
        "this file of the store is damaged; its VMs are listed again after their next backup";
    return new BackupEntry(
        name, name, "", "", 0, "", now, true, new BackupError(now, text), List.of());
  }

  /** Changes the file that has a VM. A damaged file begins anew: it must not stop reports. */
  void change(String uuid, Change change) throws IOException {
    byte[] bytes = uuid.getBytes(StandardCharsets.UTF_8);
    String name =
        uuid.startsWith(FOLDER)
            ? uuid
            : FOLDER + Fingerprint.ofChunk(bytes, 0, bytes.length).toHex().substring(0, 2);
    ServiceFiles.changeOrBeginAnew(
        workspace,
        name,
        before -> {
          List<BackupEntry> entries = LIST.decode(name, before);
          change.apply(entries);
          return LIST.encode(entries);
        });
  }
}
