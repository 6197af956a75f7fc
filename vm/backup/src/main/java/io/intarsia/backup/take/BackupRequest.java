package io.intarsia.backup.take;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.Gap;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.checkin.plan.Junk;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What to back up, and how.
 *
 * @param host the name of the VM's host
 * @param image receives the version
 * @param excluded the names of disks and files to leave out, such as {@code vdb}
 * @param scratch the directory for QEMU's scratch files; null to choose one
 * @param freeze whether to freeze the file systems if the VM has a guest agent
 * @param log receives a line for each disk before it is read
 * @param adopt whether to back up a stopped VM whose newest backup came from another host
 * @param message the user's addition to the version's message, or empty
 * @param drop what to store as zeros
 * @param gaps receives what cannot be stored, even if no version is created; perhaps repeatedly
 */
public record BackupRequest(
    Vm vm,
    String host,
    String image,
    Set<String> excluded,
    @Nullable Path scratch,
    Tracking tracking,
    boolean freeze,
    RateLimit limit,
    Consumer<String> log,
    boolean adopt,
    String message,
    Set<Junk> drop,
    boolean isManual,
    Consumer<Gap> gaps) {

  /** A request that leaves the stopped VMs of other hosts alone. */
  public BackupRequest(
      Vm vm,
      String host,
      String image,
      Set<String> excluded,
      @Nullable Path scratch,
      Tracking tracking,
      boolean freeze,
      RateLimit limit,
      Consumer<String> log) {
    this(
        vm, host, image, excluded, scratch, tracking, freeze, limit, log, false, "", Set.of(),
        false, _ -> {});
  }

  /**
   * The message of the new version.
   *
   * @param name the VM's current name
   */
  public String versionMessage(String name, BackupDescription.Consistency consistency) {
    return new BackupDescription(name, consistency, isManual, message).message();
  }

  public enum Tracking {
    /** With dirty bitmaps in QEMU's memory. */
    BITMAPS,
    /** With a persistent checkpoint, and with in-memory bitmaps on disks that cannot have one. */
    CHECKPOINT,
    /** Not at all: every disk is read in full. */
    NONE
  }
}
