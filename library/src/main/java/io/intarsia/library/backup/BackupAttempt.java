package io.intarsia.library.backup;

import org.jspecify.annotations.Nullable;

/**
 * One try to back up a VM. It has a version, an error, or both where a later step failed.
 *
 * @param vm its name in libvirt
 * @param uuid its UUID
 * @param host the machine that has it
 * @param image takes its backups
 * @param version the version that was made, or null
 * @param error what went wrong, or null
 */
public record BackupAttempt(
    String vm,
    String uuid,
    String host,
    String image,
    @Nullable Integer version,
    @Nullable String error) {}
