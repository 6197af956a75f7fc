package io.intarsia.library.extract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the listing tells about an extraction before any data is read.
 *
 * @param archiveBytes the exact size as a tar archive, unless data turns out to be damaged
 * @param warnings the mounts and files that will be missing
 * @param refusal why the archive must not be offered as a download; null if it may be
 */
public record ExtractPreview(long archiveBytes, List<String> warnings, @Nullable String refusal) {}
