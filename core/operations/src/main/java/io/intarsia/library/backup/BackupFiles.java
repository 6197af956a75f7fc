package io.intarsia.library.backup;

import io.intarsia.bytes.debug.DebugLog;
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
 * The backup list, spread over 256 service files so that a report writes little and no file name
 * reveals a VM. Specified in docs/internals/formats/service.md.
 */
record BackupFiles(Workspace workspace) {
  private static final String ENTRIES = "backups/";
  private static final String DETAILS = "backup-details/";
  private static final String GAPS = "backup-gaps/";
  private static final String CHECKS = "backup-checks/";
  private static final String OFFSITE_CHECKS = "backup-offsite/";
  private static final String HISTORIES = "backup-history/";
  private static final String BOOT_OUTPUTS = "backup-boots/";
  private static final EntryList<BackupHistory> HISTORY_LIST =
      new EntryList<>("backup attempts", BackupHistory::write, BackupHistory::read);
  private static final EntryList<BootOutput.Stored> BOOT_LIST =
      new EntryList<>("boot tests", BootOutput.Stored::write, BootOutput.Stored::read);
  private static final EntryList<BackupGaps> GAPS_LIST =
      new EntryList<>("backup gaps", BackupGaps::write, BackupGaps::read);
  private static final EntryList<StoredCheck> CHECK_LIST =
      new EntryList<>("backup checks", StoredCheck::write, StoredCheck::read);
  private static final EntryList<BackupEntry> ENTRY_LIST =
      new EntryList<>("backups", BackupEntry::write, BackupEntry::read);
  private static final EntryList<BackupDetails> DETAILS_LIST =
      new EntryList<>("backup details", BackupDetails::write, BackupDetails::read);

  /** Changes the contents of one file, under the commit lock. */
  @FunctionalInterface
  interface Change<T> {
    void apply(List<T> contents) throws IOException;
  }

  /** All entries. A damaged file appears as one failed entry with the name of the file. */
  List<BackupEntry> all() throws IOException {
    List<BackupEntry> all = new ArrayList<>();
    for (String name : ServiceFiles.list(workspace, ENTRIES)) {
      all.addAll(entries(name));
    }
    return all;
  }

  private List<BackupEntry> entries(String name) throws IOException {
    try {
      return ENTRY_LIST.decode(name, ServiceFiles.read(workspace, name));
    } catch (DamagedException e) {
      return List.of(damaged(name, workspace.now()));
    }
  }

  private static BackupEntry damaged(String name, Instant now) {
    String text =
        "this backup status file is damaged; the VMs listed in it will reappear after their next"
            + " backup";
    return new BackupEntry(
        name, name, "", "", 0, "", now, true, new BackupError(now, text), List.of());
  }

  /** The details of all entries, except those in damaged files. */
  List<BackupDetails> details() throws IOException {
    return intact(DETAILS_LIST, DETAILS);
  }

  List<BackupGaps> gaps() throws IOException {
    return intact(GAPS_LIST, GAPS);
  }

  List<StoredCheck> checks() throws IOException {
    List<StoredCheck> checks = intact(CHECK_LIST, CHECKS);
    checks.addAll(intact(CHECK_LIST, OFFSITE_CHECKS));
    return checks;
  }

  <T> List<T> intact(EntryList<T> list, String directory) throws IOException {
    List<T> all = new ArrayList<>();
    for (String name : ServiceFiles.list(workspace, directory)) {
      all.addAll(readIfIntact(list, name));
    }
    return all;
  }

  <T> List<T> readIfIntact(EntryList<T> list, String name) throws IOException {
    try {
      return list.decode(name, ServiceFiles.read(workspace, name));
    } catch (DamagedException e) {
      DebugLog.ignored("the summary of the backups is damaged", e);
      return List.of(); // the entries are usable without it, and the next report rebuilds the file
    }
  }

  List<BackupHistory> histories() throws IOException {
    return intact(HISTORY_LIST, HISTORIES);
  }

  List<BootOutput.Stored> bootOutput(long imageId) throws IOException {
    return readIfIntact(BOOT_LIST, BOOT_OUTPUTS + imageId);
  }

  void setBootOutput(BackupEntry entry, List<BootOutput.Stored> output) throws IOException {
    String name = BOOT_OUTPUTS + entry.imageId();
    ServiceFiles.changeOrBeginAnew(workspace, name, _ -> BOOT_LIST.encode(output));
  }

  /** Changes the entries in a VM's file. A damaged file is replaced: it must not block reports. */
  void change(String uuid, Change<BackupEntry> change) throws IOException {
    change(ENTRY_LIST, ENTRIES + shard(uuid), change, _ -> {});
  }

  /** Changes the details in a VM's file, then drops those that no entry refers to. */
  void changeDetails(String uuid, Change<BackupDetails> change) throws IOException {
    Change<BackupDetails> prune =
        all -> {
          List<BackupEntry> entries = entries(ENTRIES + shard(uuid));
          all.replaceAll(
              it -> entries.stream().anyMatch(it::isLatestOf) ? it : it.withoutWarnings());
          all.removeIf(it -> it.warnings().isEmpty() && entries.stream().noneMatch(it::isListedIn));
        };
    change(DETAILS_LIST, DETAILS + shard(uuid), change, prune);
  }

  /**
   * Changes the VM's file that holds checks of a kind, then drops those that belong to no entry.
   * Older releases would take a file with an off-site verification for damaged.
   */
  void changeChecks(String uuid, BackupCheck.Kind kind, Change<StoredCheck> change)
      throws IOException {
    Change<StoredCheck> prune =
        all -> {
          List<BackupEntry> entries = entries(ENTRIES + shard(uuid));
          all.removeIf(each -> entries.stream().noneMatch(each::belongsTo));
        };
    String directory = kind == BackupCheck.Kind.OFFSITE_VERIFIED ? OFFSITE_CHECKS : CHECKS;
    change(CHECK_LIST, directory + shard(uuid), change, prune);
  }

  /** Changes the gaps in a VM's file, then drops those that belong to no entry. */
  void changeGaps(String uuid, Change<BackupGaps> change) throws IOException {
    Change<BackupGaps> prune =
        all -> {
          List<BackupEntry> entries = all.isEmpty() ? List.of() : entries(ENTRIES + shard(uuid));
          all.removeIf(each -> entries.stream().noneMatch(each::belongsTo));
        };
    change(GAPS_LIST, GAPS + shard(uuid), change, prune);
  }

  /** Changes the histories in a VM's file, then drops those that belong to no entry. */
  void changeHistories(String uuid, Change<BackupHistory> change) throws IOException {
    Change<BackupHistory> prune =
        all -> {
          var keys = entries(ENTRIES + shard(uuid)).stream().map(BackupEntry::key).toList();
          all.removeIf(each -> !keys.contains(each.key()));
          all.replaceAll(each -> each.limitedTo(BackupHistory.MAX_FILE_BYTES / all.size()));
        };
    change(HISTORY_LIST, HISTORIES + shard(uuid), change, prune);
  }

  private <T> void change(EntryList<T> list, String name, Change<T> change, Change<T> prune)
      throws IOException {
    ServiceFiles.changeOrBeginAnew(
        workspace,
        name,
        before -> {
          List<T> contents = list.decode(name, before);
          change.apply(contents);
          prune.apply(contents);
          return list.encode(contents);
        });
  }

  /** The entry of a damaged file has the file's name as its UUID. */
  private static String shard(String uuid) {
    byte[] bytes = uuid.getBytes(StandardCharsets.UTF_8);
    return uuid.startsWith(ENTRIES)
        ? uuid.substring(ENTRIES.length())
        : Fingerprint.ofChunk(bytes, 0, bytes.length).toHex().substring(0, 2);
  }
}
