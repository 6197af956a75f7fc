package io.intarsia.maintain.patch;

import io.intarsia.packages.advisory.Severity;
import org.jspecify.annotations.Nullable;

/**
 * The options that apply to one image in a run.
 *
 * @param keepsDefault whether to stop before the release
 * @param retries whether to disregard the rejections, rollbacks and failures of earlier runs
 * @param refreshes whether to follow upstream images
 * @param test a shell command to run in the guest, or null
 * @param rejectedSeverity the severity from which a fixable finding rejects a version, or null
 * @param run a shell command to run in the image after the update, or null
 * @param isSecurityOnly whether to install only security updates
 */
public record PatchOptions(
    boolean isDryRun,
    boolean keepsDefault,
    boolean retries,
    boolean refreshes,
    boolean boots,
    @Nullable String test,
    @Nullable Severity rejectedSeverity,
    @Nullable String run,
    boolean isSecurityOnly) {}
