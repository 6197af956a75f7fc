package io.intarsia.backup.take;

import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What to back up, and how.
 *
 * @param image gets the version
 * @param excluded disks that are left out, by their targets: {@code vdb}
 * @param scratch directory for what the guest overwrites meanwhile; null for that of each disk
 * @param checkpoints whether the VM may have checkpoints
 */
public record BackupRequest(
    Vm vm, String image, Set<String> excluded, @Nullable Path scratch, boolean checkpoints) {}
