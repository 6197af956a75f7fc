package io.intarsia.library.backup;

import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.util.List;

/** A library's backup list. */
public interface BackupRecords {

  /** Eight hexadecimal digits that identify this store, regardless of its location. */
  @Remote(name = "backup-store-id", needs = Permission.NONE)
  String storeId() throws IOException;

  /**
   * An opaque value that distinguishes this store from copies of it, which have the same {@link
   * #storeId}. It is the same for every path to the store's directory, until the host reboots.
   * Empty if unknown.
   */
  @Remote(name = "backup-store-location", needs = Permission.NONE)
  String locationId() throws IOException;

  /** Whether the store is encrypted. */
  @Remote(name = "backup-store-encrypted", needs = Permission.NONE)
  boolean isEncrypted() throws IOException;

  /** Whether the store is encrypted, or its administrator lets it hold decrypted data. */
  @Remote(name = "backup-store-accepts", needs = Permission.NONE)
  boolean acceptsEncryptedSources() throws IOException;

  /** Records an attempt. Requires permission to add versions to its image. */
  @Remote(name = "backup-report", needs = Permission.WRITE)
  void report(BackupAttempt attempt) throws IOException;

  /**
   * Records a check of one of a VM's last eight backups. Does nothing for other versions, in a
   * read-only store, or without permission to add versions to the image.
   */
  @Remote(name = "backup-check", needs = Permission.NONE)
  void record(String image, BackupCheck check) throws IOException;

  /** The VMs whose images the user may read, sorted by name. */
  @Remote(name = "backups", needs = Permission.READ)
  List<BackupStatus> list() throws IOException;

  /**
   * Removes a VM from the list and keeps its versions. Requires {@code admin} on its image.
   *
   * @param vm its UUID, or a name that no other VM has; or a {@link NightlyRun#qualifiedJob job} to
   *     remove from the {@link #latestRuns}
   */
  @Remote(name = "backup-forget", needs = Permission.OWNER)
  void forget(String vm) throws IOException;

  /**
   * Records the current state of a run of the nightly job, and dates it by the store's clock.
   * Requires permission to add versions.
   */
  @Remote(name = "nightly-record", needs = Permission.NONE)
  void recordRun(NightlyRun run) throws IOException;

  /**
   * Records the progress of {@code nightly VM} for the web UI, or clears it if the run has ended.
   * This does not count as a run of the job. Requires permission to add versions.
   */
  @Remote(name = "nightly-progress", needs = Permission.NONE)
  void recordProgress(NightlyRun run) throws IOException;

  /**
   * The latest run of each job, sorted by host and then newest first, with empty logs.
   * Administrators see all runs, and other users their own.
   */
  @Remote(name = "nightly-latest", needs = Permission.NONE)
  List<NightlyRun> latestRuns() throws IOException;

  /** The state of the store's mirrors, sorted by destination. Only administrators see any. */
  @Remote(name = "backup-mirrors", needs = Permission.NONE)
  List<MirrorStatus> mirrors() throws IOException;

  /**
   * The off-site copies of the images that the user may read. A destination may appear more than
   * once.
   */
  @Remote(name = "backup-copies", needs = Permission.NONE)
  List<CopiedBackups> copies() throws IOException;

  /**
   * Records that another store holds these versions of an image, and no others. Does nothing in a
   * read-only store, or without permission to add versions to the image.
   */
  @Remote(name = "backup-record-copies", needs = Permission.NONE)
  void recordCopies(String image, String destination, List<Integer> versions) throws IOException;

  /** The last 35 runs of a host, including those of retired jobs, newest first, with their logs. */
  @Remote(name = "nightly-runs", needs = Permission.NONE)
  List<NightlyRun> runsOn(String host) throws IOException;
}
