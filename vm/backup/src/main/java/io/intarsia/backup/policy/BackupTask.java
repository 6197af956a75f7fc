package io.intarsia.backup.policy;

import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.history.Retention;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings for one VM's backup, as plain values that can be sent to another process.
 *
 * @param image receives the version; null to choose it by the VM's name
 * @param excluded the targets of disks to leave out, such as {@code vdb}
 * @param scratch the directory for QEMU's scratch files; null to choose one
 * @param adopt whether to back up a stopped VM whose newest backup came from another host
 * @param retention applied once the new backup is stored
 * @param drop what to store as zeros
 * @param manualDays for {@link JobRetention}; null to apply the policy to all backups alike
 */
public record BackupTask(
    Vm vm,
    @Nullable String image,
    List<String> excluded,
    @Nullable String scratch,
    Tracking tracking,
    boolean freeze,
    long limitBytesPerSecond,
    boolean adopt,
    Retention retention,
    List<Junk> drop,
    boolean isManual,
    @Nullable Integer manualDays) {}
