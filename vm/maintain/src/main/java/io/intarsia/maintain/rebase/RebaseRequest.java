package io.intarsia.maintain.rebase;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How to rebase.
 *
 * @param resolution what decides conflicts; null to report them and leave the image's files
 * @param command for the shell, with three files: the image's, which it changes to the result, the
 *     common one, and that of the new base. Null without {@link Conflict.Resolution#COMMAND}
 * @param message to keep with the version, or null
 * @param keepDefault whether the bare name goes on meaning the version that it meant before
 * @param dryRun whether to say only what would be done
 * @param online whether apt may take packages from the image's own sources, too
 * @param allowsRemovals whether packages may go that the image's owner installed
 * @param temporary directory of the host with room for the base's packages
 */
public record RebaseRequest(
    Conflict.@Nullable Resolution resolution,
    @Nullable String command,
    @Nullable String message,
    boolean keepDefault,
    boolean dryRun,
    boolean online,
    boolean allowsRemovals,
    Path temporary) {}
